#include "domain/session/payment/shop_handler.hpp"

#include "domain/model/idempotency/request_keys.hpp"

#include <utility>

namespace sluice::domain {

namespace {

std::optional<refusal> why_not_amount(const book_external& c, std::int64_t amount, const std::string& currency) {
  if (c.amount == amount && (c.currency.empty() || c.currency == currency))
    return std::nullopt;
  return refusal{errc::amount_mismatch,
                 "the hold's amount is " + std::to_string(amount) + " minor units of " + currency +
                     "; charge the buyer that amount",
                 {}};
}

refusal paid_otherwise(const reservation& r) {
  if (r.state == reservation_state::paying || r.pay.step == charge_step::capture)
    return {errc::payment_running, "the buyer is paying for the hold through Sluice", {}};
  return {errc::order_conflict, "the hold was booked through Sluice's own checkout; void the order's payment", {}};
}

pay_hold shop_payment(const hold_id& hold, const reservation_id& id, milliseconds window) {
  return {{}, {}, hold, id, payment_method::external, {}, {}, checkout_terms{{}, {}, {}, {}, window}};
}

} // namespace

std::optional<refusal> shop_handler::why_not_pin(const hold_id& hold, const reservation_id& id) const {
  if (!buyer_.holds.contains(hold))
    return buyer_.unknown_hold(hold);
  if (pins_.contains(hold))
    return refusal{errc::payment_running, "another request for this hold is running; try again", {}};
  if (reservations_.contains(id))
    return refusal{errc::bad_value, "the reservation id was used before", {}};
  if (reservations_.size() >= reservation_table::size_max)
    return refusal{errc::rate_limited, "this buyer has begun too many checkouts", {}};
  return std::nullopt;
}

void shop_handler::execute(const begin_external_checkout& c) {
  // A late copy of the command finds the checkout that it began, even if that has ended.
  const auto* own = reservations_.find(c.reservation);
  if (const auto* id = own != nullptr && own->hold == c.hold ? &c.reservation : reservations_.of_hold(c.hold)) {
    auto r = reservations_.open(ctx_, *id);
    return r->pay.method == payment_method::external ? r.respond() : ctx_.respond(paid_otherwise(*r));
  }
  if (c.window <= milliseconds{} || c.window > std::chrono::hours{1})
    return ctx_.refuse(errc::bad_value, "a checkout needs a time to pay of at most an hour");
  if (auto why = why_not_pin(c.hold, c.reservation))
    return ctx_.respond(std::move(*why));
  pins_.start(ctx_, shop_payment(c.hold, c.reservation, c.window), {}, buyer_.holds.at(c.hold).parts);
}

void shop_handler::execute(const book_external& c) {
  if (!is_valid_order_id(c.order_id))
    return ctx_.refuse(errc::bad_value, std::string{"orderId "} + order_id_rule);
  const auto* id = reservations_.of_hold(c.hold);
  if (id == nullptr)
    return pin_and_book(c);
  auto r = reservations_.open(ctx_, *id);
  if (r->pay.method != payment_method::external)
    return ctx_.respond(paid_otherwise(*r));
  bool is_booked = r->state != reservation_state::paying;
  if (is_booked && r->order_id != c.order_id)
    return ctx_.refuse(errc::order_conflict, "the hold is booked under another orderId; void this order's payment");
  if (auto why = why_not_amount(c, r->amount, r->currency))
    return ctx_.respond(std::move(*why));
  if (!is_booked) {
    r->order_id = c.order_id;
    r->contact = clipped(c.contact);
    r->pay.checkout.reset();
    ctx_.tell_event(charges_changed{.checkouts = -1});
    r.confirm_seats();
    saga_.confirm(r);
  }
  r.respond();
}

void shop_handler::pin_and_book(const book_external& c) {
  if (auto why = why_not_pin(c.hold, c.reservation))
    return ctx_.respond(std::move(*why));
  const auto& h = buyer_.holds.at(c.hold);
  if (auto why = why_not_amount(c, h.amount, h.currency))
    return ctx_.respond(std::move(*why));
  auto request = shop_payment(c.hold, c.reservation, {});
  request.contact = c.contact;
  if (c.is_keyed)
    request.once = key_of(c).value();
  pins_.start(ctx_, std::move(request), c.order_id, h.parts);
}

void shop_handler::execute(const release_external& c) {
  if (const auto* id = reservations_.of_hold(c.hold)) {
    auto r = reservations_.open(ctx_, *id);
    if (r->pay.method != payment_method::external)
      return ctx_.respond(paid_otherwise(*r));
    if (r->state != reservation_state::paying)
      return ctx_.refuse(errc::order_conflict, "the hold is booked; refund its reservation instead");
    checkout_.fail(r, "PAYMENT_ABANDONED");
    return r.respond();
  }
  const std::pair<const reservation_id, reservation>* last = nullptr; // it has ended already
  for (const auto& entry : reservations_)
    if (entry.second.hold == c.hold && entry.second.pay.method == payment_method::external &&
        (last == nullptr || entry.second.fence > last->second.fence))
      last = &entry;
  if (last != nullptr)
    return ctx_.respond(describe_reservation(last->first, last->second));
  if (!buyer_.holds.contains(c.hold))
    return ctx_.respond(buyer_.unknown_hold(c.hold));
  ctx_.refuse(errc::reservation_unknown, "no checkout was begun for this hold");
}

} // namespace sluice::domain
