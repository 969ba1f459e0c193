#include "domain/session/payment/refund_ledger.hpp"

#include "domain/model/billing/ledger.hpp"
#include "domain/model/payment/dispute_failures.hpp"
#include "domain/session/open_money/provider_refunds.hpp"
#include "domain/session/open_money/unassigned_money.hpp"
#include "domain/session/payment/provider_calls.hpp"
#include "domain/session/rebooking/moved_value.hpp"
#include "domain/session/session_context.hpp"

#include <algorithm>
#include <span>
#include <utility>

namespace sluice::domain {

namespace {

constexpr std::chrono::minutes refund_timeout{5}; // until an unanswered refund of a cancellation is STUCK

refund_moved refund_fact(reservation_handle r, std::uint32_t number) {
  refund_moved moved{r.id(), r.context().user, r->currency, r->refunds.at(number - 1)};
  moved.refund.key.clear();
  moved.cancels = r->cancelled_by != 0;
  moved.is_by_hand = r->box_office.has_value();
  moved.link_generation = r->link_generation;
  moved.revision = r.next_revision();
  if (r->is_unpaid() && r->box_office->paid_by == tender::invoice && r.context().now.level >= accounting_level)
    moved.due = r->left();
  if (moved.cancels && number >= r->cancelled_by && moved.refund.state == refund_state::succeeded &&
      r.context().now.level >= payment_split_level) {
    auto next = r->cancelled_state();
    moved.needs_notice =
        next == r->state || (next != reservation_state::refunded && next != reservation_state::cancelled);
    // The record of the state has only the last refund.
    auto later = std::span{r->refunds}.subspan(number);
    if (r.context().now.level >= open_money_level)
      moved.needs_notice = moved.needs_notice || std::ranges::any_of(later, [](const refund_record& other) {
                             return other.source != refund_source::provider;
                           });
  }
  return moved;
}

/// `is_by_operator`: an operator gave the refund its state.
void note_payout(const entry_time& now, refund_record& refund, bool is_by_operator) {
  auto outcome = payout_of(refund, is_by_operator);
  if (now.level < payment_split_level || !outcome)
    return;
  refund.is_paid_by_hand = outcome->is_by_hand;
  if (!outcome->is_by_hand && refund.paid_at == wall_time{})
    refund.paid_at = now.wall;
}

/// Returns how much less the provider has paid, because it had no more left.
std::int64_t accept_refund(reservation_handle r, std::uint32_t number, const charge_settled& c) {
  auto& refund = r->refunds.at(number - 1);
  refund_report made{{}, number, refund.amount, refund_state::succeeded};
  if (c.report)
    for (const auto& named : c.report->refunds)
      if (named.number == number && named.state <= refund_state::failed)
        made = named;
  // After a restore, the provider can have a refund with this number that the cluster has lost. A retry gets a new number.
  bool is_less_than_rest = made.amount < refund.amount && c.payment == payment_state::refunded;
  auto has_same_id = [&](const refund_record& other) {
    return &other != &refund && other.provider_id == made.provider_id;
  };
  if (!made.provider_id.empty() && ((made.amount != refund.amount && !is_less_than_rest) ||
                                    std::any_of(r->refunds.begin(), r->refunds.end(), has_same_id))) {
    refund.failure = "NUMBER_USED_BEFORE_RESTORE";
    move_refund(r, number, refund_state::failed);
    return 0;
  }
  refund.provider_id = clipped(made.provider_id, reason_max);
  refund.failure = clipped(made.failure, reason_max);
  auto shortfall = refund.amount - std::clamp<std::int64_t>(made.amount, 0, refund.amount);
  refund.amount -= shortfall;
  move_refund(r, number, made.state);
  return shortfall;
}

/// The difference was refunded at the provider before. It needs a record unless that is unassigned money already.
void explain_shortfall(reservation_handle r, std::uint32_t number, std::int64_t shortfall) {
  auto rest = refund_by(r->refunds.at(number - 1).source);
  rest.amount = std::min(shortfall, split_of(*r).unassigned);
  rest.split_from = number;
  auto earlier = refund_by(refund_source::provider);
  earlier.state = refund_state::succeeded;
  earlier.amount = shortfall - rest.amount;
  for (auto* record : {&earlier, &rest})
    if (record->amount > 0)
      add_refund(r, std::move(*record), false);
}

/// The refund that was being sent then has its notice, whatever these do to the reservation's state.
void record_late_failures(reservation_handle r, payment_report report) {
  std::erase_if(report.refunds, [&](const refund_report& found) {
    return found.state != refund_state::failed || found.number == r->pay.refunding.value().number;
  });
  record_provider_refunds(r, report, false);
}

/// Replaces the refund by one of this amount, which the dispute has settled, and one of the rest.
void settle_part_by_dispute(reservation_handle r, std::uint32_t number, std::int64_t amount, std::string_view failure) {
  auto& whole = r->refunds.at(number - 1);
  auto settled = refund_by(whole.source == refund_source::provider ? refund_source::admin : whole.source);
  auto rest = settled;
  settled.amount = amount;
  settled.state = refund_state::resolved;
  settled.failure = failure;
  rest.amount = whole.amount - amount;
  rest.state = whole.state;
  rest.failure = whole.failure;
  replace_by_next(r, whole);
  rest.split_from = whole.replaced_by;
  move_refund(r, number, refund_state::resolved);
  add_refund(r, std::move(settled), false);
  add_refund(r, std::move(rest), false);
}

/// The number of the refund that this one has replaced or was split from, through all steps; otherwise its own.
std::uint32_t first_number(const std::vector<refund_record>& refunds, std::uint32_t number) {
  for (auto earlier = number - 1; earlier > 0; --earlier)
    if (refunds[earlier - 1].replaced_by == number || refunds[number - 1].split_from == earlier)
      number = earlier;
  return number;
}

/// Whether the refund was granted after the loss, from what the dispute has left of the payment.
bool is_of_rest(const reservation& r, const refund_record& refund) {
  return r.dispute_amount > 0 && refund.failure != disputed_failure &&
         first_number(r.refunds, refund.number) > r.refunds_at_loss;
}

/// The bank has repaid the buyer. A refund that was under way can also fail after that.
void settle_by_lost_dispute(reservation_handle r) {
  if (r->dispute != dispute_state::lost || r.context().now.level < appeals_level)
    return;
  for (std::uint32_t number = 1; number <= r->refunds.size(); ++number) {
    auto& refund = r->refunds[number - 1];
    if (!refund.is_owed() || is_of_rest(*r, refund))
      continue;
    auto covered = r->covered_by_dispute(refund.amount);
    auto failure = refund.state == refund_state::uncertain ? dispute_lost_uncertain_failure : dispute_lost_failure;
    if (covered == refund.amount) {
      refund.failure = failure;
      move_refund(r, number, refund_state::resolved);
    } else if (covered > 0 && refund.is_assignable() && r->refunds.size() < refund_records_max) {
      settle_part_by_dispute(r, number, covered, failure);
    }
  }
}

/// `reported`: the total that the provider has just named.
void send_next_refund(reservation_handle r, std::int64_t reported) {
  const auto* next = r->pay.step ? nullptr : r->next_refund();
  if (next == nullptr)
    return;
  const auto& now = r.context().now;
  auto before = r->refunded_at_provider();
  refund_call call{next->number, before, before + next->amount == r->amount, r->pay.refund_attempts};
  if (now.level >= unassigned_level)
    call.refunded_at_most = std::max(r->refunded_at_most(), reported);
  r->pay.refunding = call;
  r->pay.generation = 0;
  r->pay.give_up = now.log + refund_timeout;
  call_provider(r, charge_step::refund);
  count_charges(r, 1);
}

} // namespace

refund_record refund_by(refund_source source, std::string_view reason, std::string_view by) {
  refund_record refund;
  refund.source = source;
  refund.reason = clipped(reason, reason_max);
  refund.by = clipped(by, reason_max);
  return refund;
}

refund_state first_state(const reservation& r, bool is_paid_out) {
  return r.box_office && is_paid_out ? refund_state::succeeded : refund_state::pending;
}

void cancel_booking(reservation_handle r, refund_record refund) {
  const auto& ctx = r.context();
  if (ctx.now.level >= accounts_level)
    return return_items(r, std::move(refund), {r->parts, {}});
  r.return_seats(r->parts, {});
  ctx.tell_event(sale_settled{-std::int64_t{r->count()}, -r->amount});
  if (r->amount == 0)
    return r.move_to(reservation_state::cancelled);
  r->pay.give_up = ctx.now.log + refund_timeout;
  r.move_to(reservation_state::refund_pending);
  call_provider(r, charge_step::refund);
  count_charges(r, 1);
}

void set_value(const reservation& r, refund_record& refund, std::int64_t value, std::uint32_t level) {
  auto covered = r.tickets_covered_by_dispute(value);
  refund.amount = value - covered;
  refund.withheld = level >= payment_split_level ? covered : 0;
  if (r.dispute == dispute_state::open && value > 0) {
    refund.state = refund_state::failed;
    refund.failure = disputed_failure;
  }
}

void leave_to_reconciliation(reservation& r, refund_record& next) {
  next.state = refund_state::uncertain;
  next.failure = uncertain_failure;
  if (r.next_refund() == nullptr)
    r.pay.refunds_sent = static_cast<std::uint32_t>(r.refunds.size()) + 1;
}

void return_items(reservation_handle r, refund_record refund, divided_parts parts,
                  const std::vector<priced_part>& passed_on) {
  const auto& now = r.context().now;
  set_value(*r, refund, r->value_of(parts, now.level), now.level);
  bool is_forwarded = refund.source == refund_source::event && refund.amount > 0 && has_original_payment(*r) &&
                      !r->is_unpaid() && now.level >= open_money_level;
  if (is_forwarded) {
    refund.is_forwarded = true;
    refund.payout = payout_record{now.wall, refund.by};
  }
  make_refund(r, std::move(refund), std::move(parts), passed_on);
  if (is_forwarded)
    ask_original(r, r->refunds.back(), provider_refund_is::automatic);
}

void make_refund(reservation_handle r, refund_record refund, divided_parts parts,
                 const std::vector<priced_part>& passed_on) {
  const auto& ctx = r.context();
  if (refund.assigned == 0)
    refund.assigned = explained_by_return(*r, parts, refund.deducted() + refund.withheld);
  r.return_seats(net_parts(parts.returned, passed_on), parts.kept);
  if (!parts.returned.empty() && parts.kept.empty()) {
    r->cancelled_by = static_cast<std::uint32_t>(r->refunds.size()) + 1;
    r->pay.give_up = ctx.now.log + refund_timeout;
  } else if (!parts.returned.empty()) {
    if (r->bought.empty())
      r->bought = r->parts;
    r->tickets.replace(r->parts, parts.kept, ticket_status::refunded);
    r->parts = std::move(parts.kept);
  }
  if (!parts.returned.empty() && !refund.keeps_dependants && ctx.now.level >= group_rules_level)
    ctx.tell_event(check_loss{ctx.user, parts.returned, std::nullopt, refund.source, refund.by});
  refund.parts = std::move(parts.returned);
  add_payable(r, std::move(refund), true);
  advance_refunds(r);
}

void add_refund(reservation_handle r, refund_record refund, bool is_new) {
  const auto& ctx = r.context();
  refund.number = static_cast<std::uint32_t>(r->refunds.size()) + 1;
  refund.created = ctx.now.wall;
  // A cancellation that was under way in a backup makes the same refunds again. They keep their ids, so that a shop pays once.
  bool has_stamp_of_cancellation = refund.source == refund_source::event && !refund.parts.empty() && !r->restored;
  if (!has_stamp_of_cancellation)
    refund.stamp = refund_stamp(ctx.now);
  if (r->is_unpaid())
    refund.credited = std::exchange(refund.amount, 0);
  if (refund.amount > 0 && r->box_office && refund.state == refund_state::pending && ctx.now.level >= counter_level) {
    refund.state = refund_state::payout_due;
    ctx.tell_event(charges_changed{.payouts = 1, .payout = refund.amount});
  } else if (refund.amount == 0 || is_paid_outside(r->pay.method)) {
    refund.state = refund_state::succeeded; // there is nothing to send
  }
  if (refund.is_owed())
    ctx.tell_event(charges_changed{.failed = 1, .owed = refund.amount});
  note_payout(ctx.now, refund, false);
  if (is_new)
    r.report_sale({-std::int64_t{count_of(refund.parts)}, -refund.deducted()});
  take_unassigned(r->refunds, refund.assigned);
  r->refunds.push_back(std::move(refund));
  auto added = refund_fact(r, r->refunds.back().number);
  added.is_new = is_new;
  ctx.record(std::move(added));
}

void replace_by_next(reservation_handle r, refund_record& owed) {
  owed.replaced_by = static_cast<std::uint32_t>(r->refunds.size()) + 1;
  owed.replacement_stamp = refund_stamp(r.context().now);
}

void move_refund(reservation_handle r, std::uint32_t number, refund_state state, const resolve_refund* resolution) {
  const auto& ctx = r.context();
  auto& refund = r->refunds.at(number - 1);
  bool was_owed = refund.is_owed();
  auto before = std::exchange(refund.state, state);
  if (before != refund_state::succeeded)
    note_payout(ctx.now, refund, resolution != nullptr);
  else if (ctx.now.level >= payment_split_level && refund.paid_at == wall_time{})
    refund.paid_at = refund.created; // it keeps the receipt that it got below that level
  if (refund.is_owed() != was_owed)
    ctx.tell_event(charges_changed{.failed = was_owed ? -1 : 1, .owed = was_owed ? -refund.amount : refund.amount});
  if (before == refund_state::payout_due && state != before)
    ctx.tell_event(charges_changed{.payouts = -1, .payout = -refund.amount});
  auto moved = refund_fact(r, number);
  moved.before = before;
  if (resolution != nullptr) {
    moved.by = clipped(resolution->by, reason_max);
    moved.note = resolution->reason;
  }
  ctx.record(std::move(moved));
}

void advance_refunds(reservation_handle r, std::int64_t reported) {
  const auto& ctx = r.context();
  settle_by_lost_dispute(r);
  apply_unassigned_money(r);
  settle_by_lost_dispute(r); // a refund that was just held back is owed too
  send_next_refund(r, reported);
  if (auto state = r->cancelled_by != 0 ? r->cancelled_state() : r->state; state != r->state) {
    r->reason = state == reservation_state::refund_failed ? "REFUND_REFUSED" : "";
    return r.move_to(state);
  }
  r->changed = ctx.now.wall;
  r.announce();
}

void settle_refund(reservation_handle r, const charge_settled& c) {
  const auto& ctx = r.context();
  // The same key would meet the same error, and a new one could pay twice.
  bool is_uncertain = c.outcome == charge_outcome::unknown && c.fault == call_fault::stored_error;
  bool is_refused = c.outcome == charge_outcome::refused && ctx.now.level >= accounts_level &&
                    c.fault != call_fault::key_refused && c.fault != call_fault::busy;
  if (c.outcome != charge_outcome::done && !is_refused && !is_uncertain) {
    if (r->state != reservation_state::confirmed)
      r->reason = c.outcome == charge_outcome::refused ? "REFUND_REFUSED" : std::string{};
    note_silence(r, !c.payment && c.outcome == charge_outcome::unknown);
    return retry_later(r);
  }
  r->pay.silent_since.reset();
  close_call(r);
  bool checks_provider = r->pay.refunding && r->pay.refunding->refunded_at_most && c.report;
  if (checks_provider)
    record_late_failures(r, *c.report);
  auto call = std::exchange(r->pay.refunding, std::nullopt);
  if (!call && c.outcome == charge_outcome::done) { // it began below feature level 5, and has no record
    r->reason.clear();
    r.move_to(reservation_state::refunded);
    return count_charges(r, -1);
  }
  count_charges(r, -1);
  auto failure = !is_refused ? std::string{uncertain_failure} : c.reason.empty() ? "REFUND_REFUSED" : c.reason;
  auto failed = is_refused ? refund_state::failed : refund_state::uncertain;
  std::int64_t shortfall = 0;
  bool is_stopped = checks_provider && is_refused && c.reason == maybe_refunded_failure; // and so still to be sent
  if (!is_stopped)
    r->pay.refunds_sent = call ? call->number : 1;
  if (!call) { // money that is owed needs a record
    auto owed = refund_by(refund_source::buyer);
    owed.amount = r->amount;
    owed.parts = r->parts;
    owed.state = failed;
    owed.failure = std::move(failure);
    r->cancelled_by = 1;
    r->pay.refund_attempts = r->pay.attempt;
    add_refund(r, std::move(owed), false);
  } else if (c.outcome == charge_outcome::done) {
    shortfall = accept_refund(r, call->number, c);
  } else if (!is_stopped) {
    r->refunds.at(call->number - 1).failure = std::move(failure);
    move_refund(r, call->number, failed);
  }
  if (checks_provider)
    record_provider_refunds(r, *c.report, true);
  if (shortfall > 0)
    explain_shortfall(r, call->number, shortfall);
  advance_refunds(r, is_stopped ? c.report->refunded.value_or(r->amount) : 0);
}

} // namespace sluice::domain
