#include "domain/session/box_office/box_office_handler.hpp"

#include "domain/model/billing/tax_statement.hpp"
#include "domain/model/idempotency/request_keys.hpp"
#include "domain/model/money.hpp"
#include "domain/session/buyer_view.hpp"
#include "domain/session/changes/return_steps.hpp"
#include "domain/session/hold_placer.hpp"
#include "domain/session/rebooking/pin_rules.hpp"

#include <algorithm>
#include <utility>

namespace sluice::domain {

namespace {

std::optional<refusal> why_malformed_booking(const book_at_box_office& c) {
  auto refuse = [](std::string detail) { return refusal{errc::bad_value, std::move(detail), {}}; };
  if (c.parts.empty() && !c.best)
    return refuse("a booking needs seats or places");
  if (!are_well_formed(c.parts) || (c.best && !c.best->is_well_formed()))
    return refuse("a booking names a seat or block twice, or nothing");
  if (!c.order_id.empty() && !is_valid_order_id(c.order_id))
    return refuse(std::string{"orderId "} + order_id_rule);
  if (c.sale.reason.size() > reason_max || c.contact.name.size() > guest_name_bytes_max ||
      c.contact.email.size() > email_bytes_max || c.contact.phone.size() > phone_bytes_max)
    return refuse("the reason, the name or the e-mail address is too long");
  if ((c.sale.paid_by == tender::moved) != (c.replaces && c.replaces->moved))
    return refuse("only a booking that replaces another can be paid with moved value");
  return c.replaces ? why_malformed(*c.replaces) : std::nullopt;
}

/// Adds the replaced items to a booking's hold, or says why they cannot be replaced.
std::optional<refusal> add_replaced(const box_office_handler::dependencies& d, const book_at_box_office& c,
                                    hold_spec& spec) {
  const auto& old = c.replaces.value();
  if (old.moved) {
    spec.booking.value().value = std::max<std::int64_t>(old.refund, 0);
    spec.booking.value().currency = old.currency;
  }
  const auto* own = d.reservations.find(old.reservation);
  if (own == nullptr)
    return old.moved && !old.pin && !c.change.is_preview ? outdated_refusal() : why_pin_is_stale(d.ctx, old);
  auto planned = items_to_replace(d.ctx, d.buyer, old);
  if (auto* why = std::get_if<refusal>(&planned))
    return std::move(*why);
  auto& plan = std::get<refund_plan>(planned);
  if (c.request_digest != 0 && preview_of_return(*own, plan.parts, plan.amount).refund != old.refund)
    return outdated_refusal();
  spec.replaces = std::move(plan.parts.returned);
  spec.takes_over = d.ctx.now.level >= pin_level && old.event == d.ctx.event;
  spec.terms.reservation = old.reservation;
  return std::nullopt;
}

/// Pays for the new items with the value of the old ones. The rest is refunded, unless the operator keeps some.
std::optional<refusal> move_value(replaced_items& old, change_preview& outcome) {
  auto rest = old.refund - outcome.charge;
  if (old.amount.value_or(0) > rest)
    return refusal{errc::refund_too_large,
                   "only " + amount_text(rest, old.currency) + " " + old.currency + " is left to refund after the move",
                   {}};
  old.moved = outcome.moved = std::exchange(outcome.charge, 0);
  old.refund = outcome.refund = old.amount.value_or(rest);
  return std::nullopt;
}

} // namespace

void box_office_handler::on(const dependencies& d, const book_at_box_office& c) {
  const auto& ctx = d.ctx;
  if (running_.contains(c.hold))
    return; // its first copy answers the same client
  if (auto why = why_malformed_booking(c))
    return ctx.respond(std::move(*why));
  if (auto known = d.reservations.open(ctx, c.reservation))
    return known->booking_digest == digest_of(c)
               ? known.respond()
               : ctx.refuse(errc::idempotency_key_reused, "the key was used for another booking of this event");
  if (std::ranges::any_of(running_, [&](const auto& other) { return other.second.reservation == c.reservation; }))
    return ctx.respond(key_in_use_refusal());
  if (d.buyer.is_in_use(c.hold) || d.buyer.requested.contains(c.hold))
    return ctx.refuse(errc::bad_value, "the hold id was used before");
  if (d.reservations.size() + running_.size() >= reservation_table::size_max)
    return ctx.refuse(errc::action_not_allowed, "this user has too many reservations; leave out userId");
  hold_spec spec{c.hold, hold_purpose::booking, c.parts, c.best};
  spec.deadline = ctx.now.log + std::chrono::minutes{1}; // it ends within this entry
  spec.terms = terms_for_operator(c.sale);
  spec.terms.allowed = c.change.allowed();
  spec.terms.allowed.off_sale = spec.terms.allowed.off_sale || c.takes_off_sale;
  if (ctx.now.level >= override_scope_level && std::exchange(spec.terms.ignores_limits, false))
    spec.terms.allowed.limits = true;
  spec.terms.is_trial = c.change.is_preview;
  spec.booking = booking_terms{c.reservation, c.amount, c.is_after_restore};
  if (auto why = c.replaces ? add_replaced(d, c, spec) : std::nullopt)
    return ctx.respond(std::move(*why));
  running_.emplace(c.hold, c);
  d.placer.place(std::move(spec), c.replaces);
}

keyed_refusal box_office_handler::settle(const dependencies& d, settled_hold&& settled) {
  const auto& ctx = d.ctx;
  auto c = std::move(running_.extract(settled.spec.hold).mapped());
  if (auto* why = std::get_if<refusal>(&settled.outcome))
    return refuse_keyed(ctx, key_of(c), std::move(*why));
  auto& held = std::get<session_hold>(settled.outcome);
  const auto& needs = settled.spec.needs;
  change_preview outcome{.takes = held.parts,
                         .charge = held.amount,
                         .currency = held.currency,
                         .method = payment_method::box_office,
                         .needs = needs};
  auto why = held.replaces && held.replaces->moved ? move_value(*held.replaces, outcome) : std::nullopt;
  if (auto answer = why ? std::optional<reply>{*why} : stop_before_commit(c.change, std::move(outcome))) {
    d.placer.release(settled.spec, held.parts);
    return answer_keyed(ctx, key_of(c), std::move(*answer));
  }
  if (held.replaces && ctx.now.level >= group_rules_level)
    held.replaces->keeps_dependants = c.sale.ignores_limits || (settled.spec.takes_over && needs.which.limits);
  if (held.replaces && held.replaces->moved && held.replaces->refund > 0 && ctx.now.level >= accounting_level)
    held.replaces->moved_shares = shares_of(held.parts);
  d.placer.record(settled.spec, held);
  auto r = d.reservations.add_pinned(ctx, c.reservation, c.hold, std::move(held));
  r->pay.method = payment_method::box_office;
  r->order_id = c.order_id;
  r->contact = c.contact;
  r->booking_digest = digest_of(c);
  r->box_office = c.sale;
  r->box_office->by = clipped(c.sale.by, reason_max);
  r->box_office->ignores_limits = c.sale.ignores_limits || needs.which.limits;
  r->box_office->overrides = ctx.now.level >= counter_level ? needs.which : override_set{};
  bool is_paid_later = c.sale.paid_by == tender::invoice || c.sale.paid_by == tender::moved;
  r->box_office->is_unpaid = is_paid_later && r->amount > 0 && ctx.now.level >= payment_split_level;
  ctx.tell_event(owner_changed{c.reservation, std::nullopt, ctx.user});
  r.confirm_seats();
  r.record_contact();
  r.move_to(reservation_state::confirmed);
  ctx.tell_event(sale_settled{std::int64_t{r->count()}, r->amount, ctx.user, 0, true});
  r.respond();
  return std::nullopt;
}

} // namespace sluice::domain
