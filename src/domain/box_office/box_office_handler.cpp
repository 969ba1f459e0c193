#include "domain/box_office/box_office_handler.hpp"

#include "base/core/planted.hpp"
#include "domain/changes/change_rules.hpp"
#include "domain/idempotency/request_keys.hpp"
#include "domain/rebooking/rebooking_rules.hpp"
#include "domain/session/buyer_view.hpp"
#include "domain/session/hold_placer.hpp"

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
      c.contact.email.size() > email_bytes_max)
    return refuse("the reason, the name or the e-mail address is too long");
  return c.replaces ? why_malformed(*c.replaces) : std::nullopt;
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
  if (c.replaces && d.reservations.contains(c.replaces->reservation)) {
    auto own = items_to_replace(d.buyer, *c.replaces, refund_source::admin);
    if (auto* why = std::get_if<refusal>(&own))
      return ctx.respond(std::move(*why));
    spec.replaces = std::move(std::get<std::vector<priced_part>>(own));
    spec.terms.reservation = c.replaces->reservation;
  }
  running_.emplace(c.hold, c);
  d.placer.place(std::move(spec));
}

keyed_refusal box_office_handler::settle(const dependencies& d, settled_hold&& settled) {
  const auto& ctx = d.ctx;
  auto c = std::move(running_.extract(settled.spec.hold).mapped());
  if (auto* why = std::get_if<refusal>(&settled.outcome))
    return refuse_keyed(ctx, key_of(c), std::move(*why));
  auto& held = std::get<session_hold>(settled.outcome);
  const auto& needs = settled.spec.needs;
  if (auto answer = stop_before_commit(c.change, {.takes = held.parts,
                                                  .charge = held.amount,
                                                  .currency = held.currency,
                                                  .method = payment_method::box_office,
                                                  .needs = needs})) {
    d.placer.release(settled.spec, held.parts);
    return answer_keyed(ctx, key_of(c), std::move(*answer));
  }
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
  if (c.replaces)
    r->replaces = rebooking{std::move(*c.replaces)};
  if (!is_planted(planted::box_office_hides_owner))
    ctx.tell_event(owner_changed{c.reservation, std::nullopt, ctx.user});
  r.confirm_seats();
  r.record_contact();
  r.move_to(reservation_state::confirmed);
  ctx.tell_event(sale_settled{std::int64_t{r->count()}, r->amount, ctx.user, 0, true});
  r.respond();
  return std::nullopt;
}

} // namespace sluice::domain
