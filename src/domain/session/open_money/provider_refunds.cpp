#include "domain/session/open_money/provider_refunds.hpp"

#include "domain/session/payment/refund_ledger.hpp"
#include "domain/session/session_context.hpp"

#include <algorithm>
#include <set>

namespace sluice::domain {

namespace {

/// Whether the provider's report replaces the state of the record.
bool is_news(const refund_record& refund, refund_state reported) {
  if (reported == refund.state || reported > refund_state::failed)
    return false;
  switch (refund.state) {
  case refund_state::pending:
  case refund_state::uncertain:
    return true;
  case refund_state::succeeded:
    return reported == refund_state::failed;
  case refund_state::failed:
    return refund.provider_id.empty(); // the provider had never named it
  case refund_state::resolved:         // an operator took it for paid, and it has failed since
    return reported == refund_state::failed && refund.failure == uncertain_failure && refund.replaced_by == 0;
  case refund_state::payout_due: // no provider has it
    return false;
  }
  return false;
}

/// Recorded from a total, without the provider's id.
bool is_unnamed(const refund_record& refund) {
  return refund.source == refund_source::provider && refund.provider_id.empty();
}

class refund_recorder {
public:
  explicit refund_recorder(reservation_handle r)
      : r_{r}, assigns_{r.context().now.level >= unassigned_level}, is_settled_{
                                                                        was_settled_by_hand(r->refunds, r->revision)} {}

  void record(const payment_report& report, bool is_current) {
    std::vector<refund_report> unknown;
    for (const auto& found : report.refunds)
      if (found.provider_id.size() <= reason_max && !update(found))
        unknown.push_back(found);
    if (!assigns_ || !is_settled_ || refunded_amount(r_->refunds) < r_->amount)
      add_named(unknown);
    auto total = std::clamp<std::int64_t>(report.refunded.value_or(0), 0, r_->amount);
    auto unexplained = total - (assigns_ && !is_settled_ ? explained() : refunded_amount(r_->refunds));
    if (is_current && unexplained > 0 && has_room())
      add({{}, 0, unexplained, refund_state::succeeded}, true);
  }

private:
  bool has_room() const { return r_->refunds.size() < (assigns_ ? refund_records_max : 2 * refunds_max); }

  /// False: the refund is none of the reservation's records.
  bool update(const refund_report& found) {
    auto& refunds = r_->refunds;
    auto known = std::ranges::find_if(refunds, [&](const refund_record& refund) {
      return !found.provider_id.empty() && refund.provider_id == found.provider_id;
    });
    if (known == refunds.end()) // after a restore, a number can also be that of a refund that the cluster has lost
      known = std::ranges::find_if(refunds, [&](const refund_record& refund) {
        return refund.number == found.number && refund.source != refund_source::provider &&
               (!assigns_ || refund.replaced_by == 0) &&
               (found.provider_id.empty() || (refund.provider_id.empty() && refund.amount == found.amount));
      });
    if (known == refunds.end())
      return false;
    if (found.state != refund_state::failed)
      listed_.insert(known->number);
    bool is_unsent = known->source != refund_source::provider && known->number > r_->pay.refunds_sent;
    if (is_unsent || !is_news(*known, found.state))
      return true; // the answer to its own call decides about one that is being sent
    if (!found.provider_id.empty())
      known->provider_id = found.provider_id;
    known->failure = clipped(found.failure, reason_max);
    move_refund(r_, known->number, found.state);
    return true;
  }

  /// Money that is recorded already without an id: from a total, or by an operator who saw it at the provider.
  std::int64_t recorded_without_id() const {
    std::int64_t sum = 0;
    for (const auto& refund : r_->refunds) {
      bool was_seen = refund.state == refund_state::resolved && refund.replaced_by == 0 && !refund.is_paid_by_hand;
      bool is_other = assigns_ && (!refund.may_be_at_provider() || listed_.contains(refund.number));
      sum += (is_unnamed(refund) || was_seen) && !is_other ? refund.amount : 0;
    }
    return sum;
  }

  void add_named(const std::vector<refund_report>& unknown) {
    auto recorded = recorded_without_id();
    for (auto found : unknown) {
      if (found.provider_id.empty() || found.amount <= 0 || found.state > refund_state::succeeded ||
          std::ranges::count(r_->refunds, found.provider_id, &refund_record::provider_id) > 0)
        continue;
      auto unnamed = std::ranges::find_if(r_->refunds, [&](const refund_record& refund) {
        return is_unnamed(refund) && refund.amount == found.amount;
      });
      auto known = std::min(found.amount, recorded);
      recorded -= known;
      found.amount -= known;
      if (unnamed != r_->refunds.end() && found.amount == 0) {
        unnamed->provider_id = found.provider_id;
        move_refund(r_, unnamed->number, unnamed->state);
      }
      if (found.amount > 0 && has_room())
        assigns_ ? add(found, true) : add_below_level_8(found);
    }
  }

  /// How much of the provider's total the records can stand for.
  std::int64_t explained() const {
    std::int64_t sum = 0;
    for (const auto& refund : r_->refunds)
      if (listed_.contains(refund.number) || (refund.may_be_at_provider() && !r_->is_unsent(refund)))
        sum += refund.amount;
    return sum;
  }

  void add(const refund_report& found, bool is_new) {
    auto refund = refund_by(refund_source::provider);
    refund.amount = found.amount;
    refund.state = found.state;
    refund.provider_id = found.provider_id;
    refund.needs_purpose = assigns_;
    refund.unassigned = assigns_ ? found.amount : 0;
    add_refund(r_, std::move(refund), is_new);
  }

  /// Only for entries of those levels, in which it settles a refund of the same amount.
  void add_below_level_8(refund_report found) {
    auto& refunds = r_->refunds;
    auto owed = std::ranges::find_if(refunds, [&](const refund_record& refund) {
      return refund.is_paid_by_hand && refund.replaced_by == 0 && refund.amount == found.amount;
    });
    if (owed == refunds.end())
      owed = std::ranges::find_if(
          refunds, [&](const refund_record& refund) { return refund.is_owed() && refund.amount == found.amount; });
    bool replaces = owed != refunds.end();
    if (replaces) {
      replace_by_next(r_, *owed);
      move_refund(r_, owed->number, refund_state::resolved);
    }
    found.amount = std::min(found.amount, r_->amount - refunded_amount(refunds));
    if (found.amount > 0)
      add(found, !replaces);
  }

  reservation_handle r_;
  bool assigns_;
  bool is_settled_;
  std::set<std::uint32_t> listed_; // the numbers of the records that the report names, unless as failed
};

} // namespace

bool was_settled_by_hand(const std::vector<refund_record>& refunds, std::uint32_t revision) {
  return revision == 0 && std::ranges::none_of(refunds, &refund_record::is_owed) &&
         std::ranges::any_of(refunds,
                             [](const refund_record& refund) { return refund.state == refund_state::resolved; });
}

void record_provider_refunds(reservation_handle r, const payment_report& report, bool is_current) {
  refund_recorder{r}.record(report, is_current);
}

} // namespace sluice::domain
