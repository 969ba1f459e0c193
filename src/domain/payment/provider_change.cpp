#include "domain/payment/provider_change.hpp"

#include "domain/payment/dispute_failures.hpp"
#include "domain/payment/refund_ledger.hpp"
#include "domain/session/session_context.hpp"

#include <algorithm>
#include <utility>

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

refund_record made_at_provider(std::int64_t amount, refund_state state, std::string provider_id) {
  refund_record refund;
  refund.amount = amount;
  refund.state = state;
  refund.source = refund_source::provider;
  refund.provider_id = std::move(provider_id);
  return refund;
}

bool changes_dispute(const reservation& r, const note_provider_change& c) {
  auto reported = c.report.dispute;
  if (!c.dispute_known)
    return reported > r.dispute && reported != dispute_state::inquiry;
  return *c.dispute_known == r.dispute && reported != r.dispute && reported != dispute_state::none;
}

const char* dispute_note(dispute_state s) {
  return s == dispute_state::open      ? "disputed"
         : s == dispute_state::inquiry ? "dispute_inquiry"
         : s == dispute_state::won     ? "dispute_won"
                                       : "dispute_lost";
}

/// What a refund did not pay because the dispute was lost. Records from below feature level 7 do not say it: there it is the
/// value of a refund of 0 that nobody has asked for.
std::int64_t withheld_from(const reservation& r, const refund_record& refund, std::uint32_t level) {
  if (refund.withheld > 0)
    return std::min(refund.withheld, r.left());
  if (refund.amount != 0 || std::ranges::find(r.digests, refund.number, &refund_digest::number) != r.digests.end())
    return 0;
  if (level >= payment_split_level)
    return refund.rebooked_to ? 0 : std::min(price_of(refund.parts), r.left());
  return refund.number == r.cancelled_by ? r.left() : std::min(price_of(refund.parts), r.left());
}

refund_record owed_after_dispute(const refund_record& earlier, std::int64_t amount) {
  refund_record refund;
  refund.amount = amount;
  refund.state = refund_state::failed;
  refund.source = earlier.source;
  refund.withheld = -earlier.withheld;
  refund.reason = "withheld while the dispute was lost";
  refund.failure = disputed_failure;
  return refund;
}

/// False: the refund is none of the reservation's records.
bool update_refund(reservation_handle r, const refund_report& found) {
  auto known = std::find_if(r->refunds.begin(), r->refunds.end(), [&](const refund_record& refund) {
    return !found.provider_id.empty() && refund.provider_id == found.provider_id;
  });
  if (known == r->refunds.end()) // after a restore, a number can also be that of a refund that the cluster has lost
    known = std::find_if(r->refunds.begin(), r->refunds.end(), [&](const refund_record& refund) {
      return refund.number == found.number && refund.source != refund_source::provider &&
             (found.provider_id.empty() || (refund.provider_id.empty() && refund.amount == found.amount));
    });
  if (known == r->refunds.end())
    return false;
  bool is_unsent = known->source != refund_source::provider && known->number > r->pay.refunds_sent;
  if (is_unsent || !is_news(*known, found.state))
    return true; // the answer to its own call decides about one that is being sent
  if (!found.provider_id.empty())
    known->provider_id = found.provider_id;
  known->failure = clipped(found.failure, reason_max);
  move_refund(r, known->number, found.state);
  return true;
}

void add_provider_refunds(reservation_handle r, const std::vector<refund_report>& unknown) {
  // Money that is recorded already without an id: from a total, or by an operator who saw it at the provider.
  std::int64_t recorded = 0;
  for (const auto& refund : r->refunds)
    if (is_unnamed(refund) ||
        (refund.state == refund_state::resolved && refund.replaced_by == 0 && !refund.is_paid_by_hand))
      recorded += refund.amount;
  for (const auto& found : unknown) {
    auto is_same = [&](const refund_record& refund) { return refund.provider_id == found.provider_id; };
    if (found.provider_id.empty() || found.amount <= 0 || found.state > refund_state::succeeded ||
        std::any_of(r->refunds.begin(), r->refunds.end(), is_same))
      continue;
    auto unnamed = std::find_if(r->refunds.begin(), r->refunds.end(), [&](const refund_record& refund) {
      return is_unnamed(refund) && refund.amount == found.amount;
    });
    auto amount = found.amount - std::min(found.amount, recorded);
    recorded -= found.amount - amount;
    if (unnamed != r->refunds.end() && amount == 0) {
      unnamed->provider_id = found.provider_id;
      move_refund(r, unnamed->number, unnamed->state);
    }
    if (amount == 0 || r->refunds.size() >= 2 * refunds_max)
      continue;
    // It settles a refund of the same amount. One that an operator has resolved comes first, so that it does not settle two.
    auto owed = std::ranges::find_if(r->refunds, [&](const refund_record& refund) {
      return refund.is_paid_by_hand && refund.replaced_by == 0 && refund.amount == amount;
    });
    if (owed == r->refunds.end())
      owed = std::ranges::find_if(
          r->refunds, [&](const refund_record& refund) { return refund.is_owed() && refund.amount == amount; });
    bool replaces = owed != r->refunds.end();
    if (replaces) {
      replace_by_next(r, *owed);
      move_refund(r, owed->number, refund_state::resolved);
    }
    amount = std::min(amount, r->amount - refunded_amount(r->refunds));
    if (amount > 0)
      add_refund(r, made_at_provider(amount, found.state, found.provider_id), !replaces);
  }
}

void update_refunds(reservation_handle r, const note_provider_change& c) {
  bool is_total_current = c.refunds_known == r->refunds.size() && !r->pay.refunding;
  std::vector<refund_report> unknown;
  for (const auto& named : c.report.refunds)
    if (named.provider_id.size() <= reason_max && !update_refund(r, named))
      unknown.push_back(named);
  add_provider_refunds(r, unknown);
  auto total = std::clamp<std::int64_t>(c.report.refunded.value_or(0), 0, r->amount);
  auto unexplained = total - refunded_amount(r->refunds);
  if (is_total_current && unexplained > 0 && r->refunds.size() < 2 * refunds_max)
    add_refund(r, made_at_provider(unexplained, refund_state::succeeded, {}), true);
}

void update_dispute(reservation_handle r, const payment_report& report) {
  auto reported = report.dispute;
  bool has_appeals = r.context().now.level >= appeals_level;
  bool was_disputed = r->is_disputed();
  r->dispute = reported;
  bool has_amount = reported == dispute_state::lost && r.context().now.level >= billing_level;
  r.record_note(dispute_note(reported), {},
                has_amount ? std::clamp<std::int64_t>(report.lost_to_disputes, 0, 2 * r->amount) : 0);
  bool is_money_back = was_disputed && !r->is_disputed() && has_appeals;
  for (auto& refund : r->refunds) {
    if (!has_appeals) { // with them, `advance_refunds` settles all that is owed
      if (reported == dispute_state::lost && refund.is_owed() && refund.failure == disputed_failure)
        move_refund(r, refund.number, refund_state::resolved);
    } else if (is_money_back && refund.state == refund_state::resolved && is_settled_by_dispute(refund.failure)) {
      bool is_uncertain = refund.failure == dispute_lost_uncertain_failure;
      refund.failure = is_uncertain ? uncertain_failure : disputed_failure;
      move_refund(r, refund.number, is_uncertain ? refund_state::uncertain : refund_state::failed);
    }
  }
  while (is_money_back && r->refunds_reviewed < r->refunds.size()) {
    const auto& refund = r->refunds[r->refunds_reviewed++];
    if (auto amount = withheld_from(*r, refund, r.context().now.level); amount > 0)
      add_refund(r, owed_after_dispute(refund, amount), true);
  }
}

} // namespace

void apply_provider_change(reservation_handle r, const note_provider_change& c) {
  const auto& ctx = r.context();
  if (!c.report.currency.empty() && c.report.currency != r->currency)
    return ctx.refuse(errc::amount_mismatch, "the provider reports another currency than " + r->currency);
  auto effects_before = ctx.out.size();
  bool has_provider = r->pay.method == payment_method::card || r->pay.method == payment_method::redirect;
  bool has_records = has_provider && (r->state == reservation_state::confirmed || r->cancelled_by != 0);
  if (has_records)
    update_refunds(r, c);
  if ((has_records || (has_provider && r->is_cancelled_without_record())) && changes_dispute(*r, c))
    update_dispute(r, c.report);
  if (ctx.out.size() > effects_before)
    advance_refunds(r);
  r.respond();
}

} // namespace sluice::domain
