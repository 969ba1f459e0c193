#include "domain/session/open_money/refund_assignment.hpp"

#include "base/core/text/comma_list.hpp"
#include "domain/model/billing/tax_statement.hpp"
#include "domain/model/idempotency/request_keys.hpp"
#include "domain/model/money.hpp"
#include "domain/model/payment/refund_rules.hpp"
#include "domain/session/changes/return_steps.hpp"
#include "domain/session/open_money/unassigned_money.hpp"
#include "domain/session/payment/refund_ledger.hpp"
#include "domain/session/rebooking/moved_value.hpp"
#include "domain/session/session_context.hpp"

#include <algorithm>

namespace sluice::domain {

namespace {

bool names_tickets(const refund_reservation& c) {
  return c.all_seats || !c.parts.empty();
}

/// A refund that has failed at the provider is dropped by assigning it to itself. Money is assigned oldest first.
bool can_take(const reservation& r, const refund_record& refund) {
  auto oldest = std::ranges::find_if(r.refunds, [](const refund_record& one) { return one.unassigned > 0; }); // exists
  return refund.is_assignable() ||
         (refund.is_owed() && refund.unassigned == refund.amount && refund.number == oldest->number);
}

std::string hint_of_debts(const reservation& r) {
  std::string numbers;
  for (const auto& refund : r.refunds)
    if (can_take(r, refund))
      append_to_list(numbers, std::to_string(refund.number));
  if (!numbers.empty())
    return "the refunds that wait, have failed or were paid by hand are: " + numbers;
  return split_of(r).moved > 0 ? "if the money was for tickets that have moved, refund those in their new booking"
                               : "no refund of this booking waits or has failed";
}

std::string hint_without_money(const reservation& r) {
  if (has_original_payment(r))
    return "assign it in the booking that this one was moved from";
  if (std::ranges::any_of(r.refunds, is_unassignable))
    return "its refund at the provider was recorded below feature level 8. Resolve the refunds that it has paid, and "
           "return its tickets with an amount of 0";
  return "if you have just refunded at the provider, run `sluicectl reconcile` first";
}

std::optional<refusal> why_not_assign(const reservation& r, const refund_reservation& c) {
  auto refuse = [](errc why, std::string detail) { return refusal{why, std::move(detail), {}}; };
  auto unassigned = split_of(r).unassigned;
  auto debt = c.assigns.value().debt;
  if (c.source != refund_source::admin || c.change.is_paid_out || c.amount == 0 || (debt != 0 && names_tickets(c)))
    return refuse(errc::bad_value, "an operator assigns an amount above 0 to a refund, to tickets or to goodwill");
  if (unassigned == 0)
    return refuse(errc::action_not_allowed, "the booking has no unassigned money; " + hint_without_money(r));
  if (c.amount > unassigned)
    return refuse(errc::refund_too_large,
                  "only " + amount_text(unassigned, r.currency) + " " + r.currency + " is unassigned");
  if (debt > r.refunds.size())
    return refuse(errc::not_found, "the reservation has no refund with this number");
  if (debt != 0 && !can_take(r, r.refunds[debt - 1]))
    return refuse(errc::action_not_allowed, "refund " + std::to_string(debt) + " takes no money; " + hint_of_debts(r));
  if (names_tickets(c) && r.state != reservation_state::confirmed)
    return refuse(errc::not_refundable, "the reservation is cancelled and has no seats; " + hint_of_debts(r));
  if (r.refunds.size() >= refund_records_max && (debt != 0 || names_tickets(c) || c.amount))
    return refuse(errc::not_refundable, "the reservation has too many refunds; assign all of it to goodwill");
  return std::nullopt;
}

/// The rest of the tickets' price is refunded like any return.
std::uint32_t assign_to_tickets(reservation_handle r, divided_parts parts, refund_record record) {
  auto split = split_of(*r);
  record.assigned =
      std::min({record.assigned, price_of(parts.returned), split.unassigned - needed_by_running_refund(*r)});
  auto overlap = std::min(split.overlap, split.unassigned - record.assigned);
  auto rest = std::min(price_of(parts.returned) - record.assigned, split.certain_rest() + overlap);
  set_value(*r, record, std::max<std::int64_t>(rest, 0), r.context().now.level);
  auto number = static_cast<std::uint32_t>(r->refunds.size()) + 1;
  make_refund(r, std::move(record), std::move(parts));
  return number;
}

/// Returns the number of the record that has the command's key.
std::uint32_t execute(reservation_handle r, const refund_reservation& c, const divided_parts& parts) {
  auto record = refund_by(c.source, c.reason, c.by);
  record.key = c.key;
  record.assigned = c.amount.value_or(split_of(*r).unassigned);
  if (names_tickets(c))
    return assign_to_tickets(r, parts, std::move(record));
  auto debt = c.assigns.value().debt;
  if (debt != 0) {
    const auto& owed = r->refunds[debt - 1];
    record.assigned = owed.unassigned > 0 ? owed.amount : std::min(record.assigned, owed.amount);
  }
  auto number = debt != 0 ? assign_to_debt(r, debt, std::move(record)) : assign_to_goodwill(r, std::move(record));
  advance_refunds(r);
  return number;
}

/// Executes the command on a copy, since an assignment can release and split other refunds.
change_preview preview_of(reservation_handle r, const refund_reservation& c, const divided_parts& parts) {
  auto preview = preview_of_return(*r, parts, 0);
  auto after = *r;
  effects discarded;
  const auto& ctx = r.context();
  session_context trial{ctx.event, ctx.user, ctx.now, ctx.index, discarded};
  execute({trial, r.id(), after}, c, parts);
  preview.unassigned = split_of(after).unassigned;
  preview.assigned = split_of(*r).unassigned - preview.unassigned;
  preview.waiting = 0;
  for (const auto& refund : after.refunds) {
    bool is_sent = refund.number > r->refunds.size() && refund.state == refund_state::pending;
    preview.refund += is_sent || refund.is_waiting() ? refund.amount : 0;
    preview.waiting += refund.is_waiting() ? refund.amount : 0;
  }
  return preview;
}

} // namespace

void assign_refund(reservation_handle r, const refund_reservation& c, std::uint64_t digest,
                   const std::function<bool()>& may_pay, const dependants_lookup& dependants_of) {
  const auto& ctx = r.context();
  if (auto why = why_not_assign(*r, c))
    return ctx.respond(std::move(*why));
  auto parts = r->state == reservation_state::confirmed ? divide(r->parts, c.parts) : std::optional{divided_parts{}};
  if (!parts)
    return ctx.respond(missing_items_refusal());
  if (c.all_seats)
    std::swap(parts->returned, parts->kept);
  auto dependants = dependants_of(*parts);
  if (!dependants)
    return;
  auto preview = preview_of(r, c, *parts);
  dependants->add_to(preview);
  if (names_tickets(c) && preview.refund > preview.waiting && !may_pay())
    return;
  if (auto answer = stop_before_commit(c.change, preview))
    return ctx.respond(std::move(*answer));
  if (c.change.keeps_off_sale)
    keep_off_sale(ctx, parts->returned, c.by);
  auto number = execute(r, c, *parts);
  r->digests.push_back({number, digest});
  r.respond();
}

} // namespace sluice::domain
