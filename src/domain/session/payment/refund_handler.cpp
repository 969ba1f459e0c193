#include "domain/session/payment/refund_handler.hpp"

#include "domain/model/billing/tax_statement.hpp"
#include "domain/model/definition/cancel_policy.hpp"
#include "domain/model/exchange/exchange_rules.hpp"
#include "domain/model/idempotency/request_keys.hpp"
#include "domain/model/payment/dispute_failures.hpp"
#include "domain/model/payment/refund_rules.hpp"
#include "domain/model/payment/restores.hpp"
#include "domain/session/changes/return_steps.hpp"
#include "domain/session/open_money/refund_assignment.hpp"
#include "domain/session/open_money/unassigned_money.hpp"
#include "domain/session/payment/refund_ledger.hpp"
#include "domain/session/rebooking/moved_value.hpp"
#include "domain/session/rebooking/pin_rules.hpp"
#include "domain/session/rules/return_dependants.hpp"
#include "domain/session/session_context.hpp"

#include <algorithm>
#include <utility>

namespace sluice::domain {

namespace {

std::optional<refusal> why_malformed(const refund_reservation& c, std::uint32_t level) {
  bool has_overrides =
      c.change.overrides && (c.source != refund_source::admin || c.assigns || level < group_rules_level);
  if (has_overrides || (c.change.is_for_operator() && c.source == refund_source::buyer))
    return refusal{errc::bad_value, "a refund has no overrides, and a buyer can neither withhold nor pay out", {}};
  if (c.key.empty() && !c.change.is_preview)
    return refusal{errc::idempotency_key_missing, "a refund needs an idempotency key", {}};
  if (c.key.size() > refund_key_max)
    return refusal{errc::idempotency_key_invalid, "must be at most " + std::to_string(refund_key_max) + " bytes", {}};
  if (c.reason.size() > reason_max)
    return refusal{errc::bad_value, "reason must be at most " + std::to_string(reason_max) + " bytes", {}};
  if (c.amount && *c.amount < 0)
    return refusal{errc::bad_value, "amount must not be below 0", {}};
  if (c.all_seats && !c.parts.empty())
    return refusal{errc::bad_value, "name either all seats or some of them", {}};
  bool is_return = c.source == refund_source::buyer && !c.parts.empty() && !c.amount;
  if (c.source != refund_source::admin && c.source != refund_source::shop && !is_return)
    return refusal{errc::bad_value, "only an operator or the shop can request a refund", {}};
  return std::nullopt;
}

/// A freeze stops an operator's refund only if that pays money out.
bool may_be_frozen(const session_context& ctx, const reservation& r, refund_source source, std::int64_t amount) {
  return ctx.now.level >= freeze_level && amount > 0 && r.pays_out(source);
}

/// Only the place of an area can require another item.
bool may_have_dependants(const buyer_view& buyer, const reservation_id& booking, const divided_parts& parts) {
  auto has_area = [](const std::vector<priced_part>& some) { return std::ranges::any_of(some, &priced_part::area); };
  return !parts.returned.empty() &&
         (has_area(parts.kept) || std::ranges::any_of(buyer.reservations, [&](const auto& r) {
            return r.first != booking && r.second.state == reservation_state::confirmed && has_area(r.second.parts);
          }));
}

std::optional<refusal> record_payout(reservation_handle r, const resolve_refund& c) {
  auto& refund = r->refunds[c.number - 1];
  if ((c.retry || refund.failure == maybe_refunded_failure) && has_original_payment(*r) &&
      (refund.is_forwarded || !refund.payout)) {
    forward_to_original(r, c);
    return std::nullopt;
  }
  if (refund.is_forwarded)
    return refusal{
        errc::action_not_allowed, "this amount is refunded from the original payment; do not pay it out", {}};
  if (c.retry && !has_original_payment(*r))
    return refusal{
        errc::action_not_allowed, "no provider has this payment; hand the money over, and resolve the refund", {}};
  if (refund.payout && (refund.payout->request != c.request || c.retry))
    return refusal{errc::action_not_allowed, "this refund was already paid out, by " + refund.payout->by, {}};
  if (refund.payout)
    return std::nullopt;
  if (auto why = why_no_payout(*r, refund.failure))
    return why;
  refund.failure.clear();
  refund.payout = payout_record{r.context().now.wall, clipped(c.by, reason_max), c.request};
  move_refund(r, c.number, refund_state::succeeded, &c);
  advance_refunds(r);
  return std::nullopt;
}

/// A refund that waits for unassigned money, or is such money itself. Returns why nothing was done.
std::optional<refusal> settle_waiting(reservation_handle r, const resolve_refund& c) {
  const auto& refund = r->refunds[c.number - 1];
  if (c.retry && !c.pays_anyway)
    return refusal{errc::action_not_allowed,
                   "the booking has a refund that was made at the provider, and may be the same money; say what it was "
                   "for with `sluicectl refund assign`",
                   {}};
  if (c.retry) {
    assign_all_to_goodwill(r, c.reason, c.by);
  } else {
    auto record = refund_by(refund_source::admin, c.reason, c.by);
    record.assigned = std::min(refund.amount, split_of(*r).unassigned);
    assign_to_debt(r, c.number, std::move(record));
  }
  advance_refunds(r);
  return std::nullopt;
}

/// `c.retry`: its amount is sent again. Otherwise it was paid in another way.
void settle_failed(reservation_handle r, const resolve_refund& c) {
  if (c.retry && c.pays_anyway)
    assign_all_to_goodwill(r, c.reason, c.by);
  if (auto& owed = r->refunds[c.number - 1]; owed.is_owed()) {
    auto retry = refund_by(owed.source == refund_source::provider ? refund_source::admin : owed.source, c.reason, c.by);
    retry.amount = owed.amount;
    if (c.retry)
      replace_by_next(r, owed);
    move_refund(r, c.number, refund_state::resolved, &c);
    if (c.retry)
      add_payable(r, std::move(retry), false);
  }
  advance_refunds(r);
}

} // namespace

void refund_handler::on(const cancel_reservation& c) {
  auto r = reservations_.open_or_refuse(ctx_, c.reservation);
  if (!r)
    return;
  if (r->pay.method == payment_method::external && !c.by_operator)
    return ctx_.refuse(errc::cancellation_closed,
                       "this reservation was made through a shop; ask the shop to cancel it");
  if (r->box_office && !c.by_operator)
    return ctx_.refuse(errc::cancellation_closed, box_office_text);
  if (r->state == reservation_state::confirmed) {
    if (r->is_disputed() && !c.by_operator)
      return ctx_.refuse(errc::not_cancellable, "the payment is disputed; contact the organiser");
    bool asks_event = c.by_operator ? may_be_frozen(ctx_, *r, refund_source::admin, r->left())
                                    : ctx_.now.level >= cancel_deadline_level;
    if (asks_event) // answered when the event has replied, in this entry
      return ctx_.tell_event(check_refund{ctx_.user, c});
    cancel_booking(r, refund_by(refund_source::admin));
  } else if (r->cancelled_by == 0 && !r->is_cancelled_without_record()) { // otherwise the same answer again
    return ctx_.refuse(errc::not_cancellable,
                       "only a confirmed reservation can be cancelled; this one is " + std::string{word_of(r->state)});
  }
  r.respond();
}

void refund_handler::on(const refund_checked& t) {
  std::visit([&](const auto& c) { this->execute(c, &t); }, t.wish);
}

bool refund_handler::clear_with_event(refund_request wish, const refund_checked* checked) {
  if (checked == nullptr)
    ctx_.tell_event(check_refund{ctx_.user, std::move(wish)});
  else if (checked->is_frozen)
    ctx_.respond(frozen_refusal());
  return checked != nullptr && !checked->is_frozen;
}

void refund_handler::execute(const cancel_reservation& c, const refund_checked* checked) {
  // Another command of this entry may have assigned the reservation to somebody else, or cancelled it.
  auto r = reservations_.open_or_refuse(ctx_, c.reservation);
  if (!r)
    return;
  if (r->state == reservation_state::confirmed) {
    if (!clear_with_event(c, checked))
      return;
    if (c.by_operator) {
      cancel_booking(r, refund_by(refund_source::admin));
      return r.respond();
    }
    if (auto why = why_too_late(checked->deadline, ctx_.now.wall))
      return ctx_.respond(std::move(*why));
    if (r->tickets.would_void_used(r->parts, {}))
      return ctx_.refuse(errc::already_checked_in, "a ticket of this booking was used; contact the organiser");
    if (auto why = why_pinned(ctx_, buyer_, c.reservation, refund_source::buyer); why && ctx_.now.level >= pin_level)
      return ctx_.respond(std::move(*why));
    if (checked->requirements &&
        dependants_of_return(*checked->requirements, buyer_, c.reservation, {r->parts, {}}).is_any_used)
      return ctx_.respond(used_dependant_refusal());
    cancel_booking(r, refund_by(refund_source::buyer));
  }
  r.respond();
}

void refund_handler::execute(const refund_reservation& c, const refund_checked* checked) {
  auto r = reservations_.open_or_refuse(ctx_, c.reservation);
  if (!r)
    return;
  if (auto why = why_malformed(c, ctx_.now.level))
    return ctx_.respond(std::move(*why));
  auto digest = digest_of(c);
  for (const auto& known : r->digests)
    if (r->refunds.at(known.number - 1).key == c.key && !c.change.is_preview)
      return known.hash == digest
                 ? r.respond()
                 : ctx_.refuse(errc::idempotency_key_reused, "the key was used for another refund of this reservation");
  if (auto why = c.source == refund_source::buyer ? why_buyer_cannot_return(*r, c.parts) : std::nullopt)
    return ctx_.respond(std::move(*why));
  bool only_assigns = c.assigns && c.parts.empty() && !c.all_seats;
  if (auto why = only_assigns ? std::nullopt : why_pinned(ctx_, buyer_, c.reservation, c.source))
    return ctx_.respond(std::move(*why));
  // Empty: the command comes back in this entry with the event's reply.
  auto dependants_of = [&](const divided_parts& parts) -> std::optional<return_dependants> {
    if (checked == nullptr && ctx_.now.level >= group_rules_level &&
        may_have_dependants(buyer_, c.reservation, parts)) {
      ctx_.tell_event(check_refund{ctx_.user, c});
      return std::nullopt;
    }
    return checked != nullptr && checked->requirements
               ? dependants_of_return(*checked->requirements, buyer_, c.reservation, parts)
               : return_dependants{};
  };
  if (c.assigns) // this is what ends a freeze, which stops it only if it pays more out
    return assign_refund(
        r, c, digest, [&] { return clear_with_event(c, checked); }, dependants_of);
  if (c.source == refund_source::buyer) {
    if (!clear_with_event(c, checked))
      return;
    if (auto why = why_too_late(checked->deadline, ctx_.now.wall))
      return ctx_.respond(std::move(*why));
  }
  if (auto why = c.change.is_paid_out ? why_no_payout(*r) : std::nullopt)
    return ctx_.respond(std::move(*why));
  auto planned = plan_refund(*r, c, ctx_.now.level);
  if (auto* why = std::get_if<refusal>(&planned))
    return ctx_.respond(std::move(*why));
  auto& plan = std::get<refund_plan>(planned);
  auto found = dependants_of(plan.parts);
  if (!found)
    return;
  auto& dependants = *found;
  bool keeps_dependants = c.change.overrides && c.change.overrides->limits && !dependants.empty();
  if (keeps_dependants)
    dependants = {};
  if (dependants.is_any_used && c.source == refund_source::buyer)
    return ctx_.respond(used_dependant_refusal());
  if (!c.amount && !dependants.own.empty()) { // they are part of the same refund
    auto whole = c;
    dependants.own_refund = 0;
    for (const auto& item : std::exchange(dependants.own, {}))
      add_wanted(whole.parts, item);
    auto extended = plan_refund(*r, whole, ctx_.now.level);
    if (auto* why = std::get_if<refusal>(&extended))
      return ctx_.respond(std::move(*why));
    plan = std::get<refund_plan>(std::move(extended));
  }
  if (may_be_frozen(ctx_, *r, c.source, plan.amount) && !clear_with_event(c, checked))
    return;
  auto preview = preview_of_return(*r, plan.parts, plan.amount);
  dependants.add_to(preview);
  preview.needs.which.limits = keeps_dependants;
  if (auto answer = stop_before_commit(c.change, std::move(preview)))
    return ctx_.respond(std::move(*answer));
  if (c.change.keeps_off_sale)
    keep_off_sale(ctx_, plan.parts.returned, c.by);
  auto record = refund_by(c.source, c.reason, c.by);
  record.state = first_state(*r, c.change.is_paid_out);
  record.amount = plan.amount;
  record.withheld = plan.withheld;
  record.key = c.key;
  record.keeps_dependants = keeps_dependants;
  if (plan.amount == 0 && !plan.parts.kept.empty() && ctx_.now.level >= payment_split_level &&
      std::ranges::any_of(r->refunds, is_unassignable))
    record.given_up = shift_for_return(statement_of(r->bought.empty() ? r->parts : r->bought, r->amount, r->refunds),
                                       r->refunds, plan.parts.returned, plan.parts.kept);
  r->digests.push_back({static_cast<std::uint32_t>(r->refunds.size()) + 1, digest});
  make_refund(r, std::move(record), std::move(plan.parts));
  r.respond();
}

void refund_handler::execute(const resolve_refund& c, const refund_checked* checked) {
  auto r = reservations_.open_or_refuse(ctx_, c.reservation);
  if (!r)
    return;
  if (c.number == 0 || c.number > r->refunds.size())
    return ctx_.refuse(errc::not_found, "the reservation has no refund with this number");
  if (c.reason.size() > reason_max)
    return ctx_.refuse(errc::bad_value, "reason must be at most " + std::to_string(reason_max) + " bytes");
  auto& owed = r->refunds[c.number - 1];
  if (owed.state == refund_state::payout_due || owed.payout) {
    if (auto why = record_payout(r, c))
      return ctx_.respond(std::move(*why));
  } else if (owed.state == refund_state::resolved) {
    bool is_assigned = owed.replaced_by != 0 && r->refunds.at(owed.replaced_by - 1).assigned > 0;
    if (is_assigned && !c.retry)
      return r.respond();
    if (c.retry != (owed.replaced_by != 0))
      return ctx_.refuse(errc::action_not_allowed,
                         c.retry ? "the refund was resolved without a retry"
                                 : "the refund was replaced by refund " + std::to_string(owed.replaced_by));
    if (ctx_.now.level >= appeals_level && !c.retry && is_settled_by_dispute(owed.failure)) {
      // The operator has paid it, so a won appeal must not make it owed again.
      owed.failure = owed.failure == dispute_lost_failure ? disputed_failure : uncertain_failure;
      move_refund(r, c.number, refund_state::resolved, &c);
      advance_refunds(r);
    }
  } else if (!owed.is_owed()) {
    return ctx_.refuse(errc::action_not_allowed,
                       "only an OWED, FAILED or UNCERTAIN refund can be resolved; this one is " +
                           std::string{word_of(owed.state)});
  } else if (c.retry && r->blocks_refunds()) {
    return ctx_.refuse(errc::not_refundable, "the payment is disputed, so a retry could pay the buyer twice");
  } else if (c.retry && r->refunds.size() >= 2 * refunds_max) {
    return ctx_.refuse(errc::not_refundable, "the reservation has too many refunds; pay the buyer in another way");
  } else if (split_of(*r).unassigned > 0 && (owed.is_waiting() || (c.retry && !c.pays_anyway && owed.unassigned > 0))) {
    if (auto why = settle_waiting(r, c))
      return ctx_.respond(std::move(*why));
  } else if (c.retry && ctx_.now.level >= freeze_level && !clear_with_event(c, checked)) {
    return;
  } else {
    settle_failed(r, c);
  }
  r.respond();
}

} // namespace sluice::domain
