#include "domain/session/open_money/unassigned_money.hpp"

#include "domain/session/payment/refund_ledger.hpp"
#include "domain/session/session_context.hpp"

#include <algorithm>
#include <utility>

namespace sluice::domain {

namespace {

template <class Filter>
std::int64_t sum_where(const reservation& r, Filter is_wanted) {
  std::int64_t sum = 0;
  for (const auto& refund : r.refunds)
    sum += is_wanted(refund) ? refund.amount : 0;
  return sum;
}

std::int64_t waiting_amount(const reservation& r) {
  return sum_where(r, [](const refund_record& refund) { return refund.is_waiting(); });
}

bool has_failed(const refund_record& refund) {
  return refund.is_assignable() && refund.is_owed() && !refund.is_waiting();
}

/// By how much the buyer would get more than they paid, even if `settled` of the unassigned money is counted twice.
std::int64_t excess_of(const payment_split& split, std::int64_t more, std::int64_t settled) {
  return std::clamp<std::int64_t>(more - split.certain_rest() - settled, 0, split.unassigned);
}

void hold_back(refund_record& refund) {
  refund.state = refund_state::failed;
  refund.failure = maybe_refunded_failure;
}

bool has_room(const reservation& r) {
  return r.refunds.size() < refund_records_max;
}

refund_record assignment_of(std::int64_t amount) {
  auto record = refund_by(refund_source::provider);
  record.assigned = amount;
  return record;
}

/// Failed refunds come first, since the others are then sent by themselves. Returns how much was assigned.
std::int64_t offset_debts(reservation_handle r, std::int64_t excess) {
  auto left = excess;
  auto known = static_cast<std::uint32_t>(r->refunds.size());
  for (bool wants_failed : {true, false})
    for (std::uint32_t number = 1; number <= known && left > 0 && has_room(*r); ++number) {
      const auto& debt = r->refunds[number - 1];
      if (wants_failed ? !has_failed(debt) : !debt.is_waiting() && !r->is_unsent(debt))
        continue;
      auto amount = std::min(left, debt.amount);
      left -= amount;
      assign_to_debt(r, number, assignment_of(amount));
    }
  return excess - left;
}

void hold_back_unsent(reservation_handle r) {
  for (auto number = static_cast<std::uint32_t>(r->refunds.size()); number > 0; --number) {
    auto& refund = r->refunds[number - 1];
    auto room = split_of(*r).unassigned - waiting_amount(*r);
    if (!r->is_unsent(refund) || room <= 0)
      continue;
    if (room < refund.amount && has_room(*r)) {
      assign_to_debt(r, number, assignment_of(0));
    } else {
      refund.failure = maybe_refunded_failure;
      move_refund(r, number, refund_state::failed);
    }
  }
}

void release_waiting(reservation_handle r) {
  auto known = static_cast<std::uint32_t>(r->refunds.size());
  for (std::uint32_t number = 1; number <= known && has_room(*r) && !r->blocks_refunds(); ++number)
    if (r->refunds[number - 1].is_waiting() && waiting_amount(*r) > split_of(*r).unassigned)
      assign_to_debt(r, number, assignment_of(0));
}

/// A cancelled booking may have nothing left that the money could be for.
bool can_only_be_goodwill(const reservation& r, const payment_split& split) {
  auto is_open = [&r](const refund_record& refund) { return refund.is_assignable() || r.is_unsent(refund); };
  return r.cancelled_by != 0 && split.moved == 0 && split.withheld == 0 && !r.pay.refunding &&
         std::ranges::none_of(r.refunds, is_open);
}

/// Both a debt and the refund at the provider have lowered the revenue. It gets back what is, or may be, the same money.
void adjust_revenue(reservation_handle r) {
  auto regained = split_of(*r).overlap;
  for (const auto& refund : r->refunds)
    regained += refund.replaced_by != 0 ? r->refunds.at(refund.replaced_by - 1).assigned : 0;
  if (auto change = regained - std::exchange(r->regained, regained); change != 0) {
    r.report_sale({0, change});
    r.record_note("adjusted", {}, change);
  }
}

} // namespace

payout_plan plan_payout(const reservation& r, std::int64_t amount, std::int64_t assigned, std::int64_t moved) {
  auto split = split_of(r);
  auto excess = std::min(excess_of(split, amount + moved, split.settled), split.unassigned - assigned);
  auto unassigned = split.unassigned - assigned - excess;
  auto offset = std::max<std::int64_t>(excess - sum_where(r, has_failed), 0);
  auto waiting = std::max<std::int64_t>(waiting_amount(r) - offset, 0);
  return {std::clamp<std::int64_t>(unassigned - waiting, 0, amount), assigned + excess, unassigned};
}

std::int64_t needed_by_running_refund(const reservation& r) {
  auto split = split_of(r);
  return r.pay.refunding ? std::clamp<std::int64_t>(-split.tickets - split.kept, 0, split.unassigned - split.overlap)
                         : 0;
}

std::int64_t explained_by_shortfall(const reservation& r, std::int64_t shortfall) {
  auto split = split_of(r);
  return std::clamp<std::int64_t>(shortfall, 0, split.unassigned - split.overlap - needed_by_running_refund(r));
}

std::int64_t explained_by_return(const reservation& r, const divided_parts& parts, std::int64_t value) {
  bool has_fee = value != 0 && value != r.value_of(parts, unassigned_level);
  return has_fee ? 0 : explained_by_shortfall(r, price_of(parts.returned) - value);
}

void add_payable(reservation_handle r, refund_record refund, bool is_new) {
  auto plan = plan_payout(*r, refund.amount, refund.assigned, refund.moved + refund.withheld);
  if (plan.waiting == 0 || refund.state != refund_state::pending)
    return add_refund(r, std::move(refund), is_new);
  if (plan.waiting == refund.amount) {
    hold_back(refund);
    return add_refund(r, std::move(refund), is_new);
  }
  auto rest = refund_by(refund.source, {}, refund.by);
  rest.amount = plan.waiting;
  rest.split_from = static_cast<std::uint32_t>(r->refunds.size()) + 1;
  hold_back(rest);
  refund.amount -= rest.amount;
  add_refund(r, std::move(refund), is_new);
  add_refund(r, std::move(rest), is_new);
}

std::uint32_t assign_to_debt(reservation_handle r, std::uint32_t debt, refund_record record) {
  auto& old = r->refunds.at(debt - 1);
  record.amount = old.amount - record.assigned;
  record.source = record.amount == 0                      ? refund_source::provider
                  : old.source == refund_source::provider ? refund_source::admin
                                                          : old.source;
  if (bool is_due = old.is_waiting() || old.state == refund_state::pending; record.amount > 0 && !is_due) {
    record.state = old.state;
    record.failure = old.failure;
    record.is_paid_by_hand = old.is_paid_by_hand;
  } else if (record.amount > 0 && r->blocks_refunds()) {
    record.state = refund_state::failed;
    record.failure = disputed_failure;
  }
  replace_by_next(r, old);
  auto number = old.replaced_by;
  resolve_refund resolution{.reservation = r.id(), .reason = record.reason, .by = record.by};
  move_refund(r, debt, refund_state::resolved, &resolution);
  add_payable(r, std::move(record), false);
  return number;
}

std::uint32_t assign_to_goodwill(reservation_handle r, refund_record record) {
  auto split = split_of(*r);
  auto excess = excess_of(split, 0, std::min(split.settled, split.unassigned - record.assigned));
  excess = std::min(excess, record.assigned);
  auto offset = offset_debts(r, excess);
  record.assigned -= r->pay.refunding ? excess : offset; // the refund that is being sent may need the rest
  record.assigned = std::min(record.assigned, split_of(*r).unassigned);
  record.source = refund_source::provider;
  add_refund(r, std::move(record), true);
  return r->refunds.back().number;
}

void assign_all_to_goodwill(reservation_handle r, std::string_view reason, std::string_view by) {
  auto record = refund_by(refund_source::provider, reason, by);
  record.assigned = split_of(*r).unassigned;
  if (record.assigned > 0)
    assign_to_goodwill(r, std::move(record));
}

void apply_unassigned_money(reservation_handle r) {
  if (std::ranges::none_of(r->refunds, &refund_record::needs_purpose))
    return;
  auto split = split_of(*r);
  offset_debts(r, excess_of(split, 0, split.settled));
  hold_back_unsent(r);
  release_waiting(r);
  if (can_only_be_goodwill(*r, split))
    assign_all_to_goodwill(r, {}, {});
  adjust_revenue(r);
}

} // namespace sluice::domain
