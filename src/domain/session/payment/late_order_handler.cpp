#include "domain/session/payment/late_order_handler.hpp"

#include "domain/model/idempotency/request_keys.hpp"
#include "domain/session/buyer_view.hpp"
#include "domain/session/hold_placer.hpp"
#include "domain/session/payment/payment_saga.hpp"
#include "domain/session/session_context.hpp"

#include <algorithm>

namespace sluice::domain {

bool late_order_handler::is_late(const dependencies& d, const book_external& c) {
  if (c.late_items.empty() || d.buyer.is_in_use(c.hold) || d.buyer.holds.was_revoked(c.hold))
    return false;
  // The shop chooses the id. Blocks could not tell it from that of somebody else's hold.
  auto has_hold = [&](const auto& r) { return r.second.hold == c.hold; };
  return d.buyer.holds.has_lapsed(c.hold) || d.keys.has_made(c.hold) ||
         std::any_of(d.reservations.begin(), d.reservations.end(), has_hold);
}

void late_order_handler::on(const dependencies& d, const book_external& c) {
  const auto& ctx = d.ctx;
  if (auto first = running_.find(c.hold); first != running_.end() && first->second.reservation == c.reservation)
    return; // its first copy answers the same client
  if (d.buyer.requested.contains(c.hold) || d.buyer.offers.contains(c.hold))
    return ctx.refuse(errc::rate_limited, "another request for this hold is running; try again");
  if (!is_valid_order_id(c.order_id))
    return ctx.refuse(errc::bad_value, std::string{"orderId "} + order_id_rule);
  auto has_id = [&](const auto& other) { return other.second.reservation == c.reservation; };
  if (!are_well_formed(c.late_items) || d.reservations.contains(c.reservation) || std::ranges::any_of(running_, has_id))
    return ctx.refuse(errc::bad_value, "an order names a seat or block twice, or its reservation id was used before");
  if (d.reservations.size() + running_.size() >= reservation_table::size_max)
    return ctx.refuse(errc::action_not_allowed, "this buyer has too many reservations");
  hold_spec spec{c.hold, hold_purpose::booking, c.late_items};
  spec.deadline = ctx.now.log + std::chrono::minutes{1}; // it ends within this entry
  spec.booking = booking_terms{c.reservation, c.amount, false, true, c.currency};
  running_.emplace(c.hold, c);
  d.placer.place(std::move(spec));
}

keyed_refusal late_order_handler::settle(const dependencies& d, settled_hold&& settled) {
  auto c = std::move(running_.extract(settled.spec.hold).mapped());
  if (auto* why = std::get_if<refusal>(&settled.outcome))
    return refuse_keyed(d.ctx, key_of(c), std::move(*why));
  auto& held = std::get<session_hold>(settled.outcome);
  d.placer.record(settled.spec, held);
  auto r = d.reservations.add_pinned(d.ctx, c.reservation, c.hold, std::move(held));
  r->pay.method = payment_method::external;
  r->order_id = std::move(c.order_id);
  r->contact = clipped(c.contact);
  r.confirm_seats();
  d.saga.confirm(r);
  r.respond();
  return std::nullopt;
}

} // namespace sluice::domain
