// External checkout: the shop's server pins a hold, takes the money itself, and books the hold. No provider is called.
#include "domain/session/session.hpp"

#include "base/core/planted.hpp"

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

void session::on(const moment& at, const begin_external_checkout& c, effects& out) {
  if (!put_off(c.hold, c, out))
    execute(at, c, out);
}

void session::on(const moment& at, const book_external& c, effects& out) {
  if (!put_off(c.hold, c, out))
    execute(at, c, out);
}

void session::on(const moment& at, const release_external& c, effects& out) {
  if (!put_off(c.hold, c, out))
    execute(at, c, out);
}

const reservation_id* session::reservation_of(const hold_id& hold) const {
  for (const auto& [id, r] : state_.reservations)
    if (r.hold == hold && r.state != reservation_state::failed)
      return &id;
  return nullptr;
}

std::optional<refusal> session::why_not_pin_for_shop(const hold_id& hold, const reservation_id& id) const {
  if (!state_.holds.contains(hold))
    return unknown_hold(hold);
  if (pinning_.contains(hold))
    return refusal{errc::payment_running, "another request for this hold is running; try again", {}};
  if (state_.reservations.contains(id))
    return refusal{errc::bad_value, "the reservation id was used before", {}};
  if (state_.reservations.size() >= reservations_max)
    return refusal{errc::rate_limited, "this buyer has begun too many checkouts", {}};
  return std::nullopt;
}

void session::execute(const moment&, const begin_external_checkout& c, effects& out) {
  auto say = [&](reply body) { out.push_back(answer{std::move(body)}); };
  // A late copy of the command finds the checkout that it began, even if that has ended.
  auto own = state_.reservations.find(c.reservation);
  const auto* id =
      own != state_.reservations.end() && own->second.hold == c.hold ? &own->first : reservation_of(c.hold);
  if (id != nullptr) {
    const auto& r = state_.reservations.at(*id);
    return r.pay.method == payment_method::external ? say(describe(*id, r)) : say(paid_otherwise(r));
  }
  if (c.window <= milliseconds{} || c.window > std::chrono::hours{1})
    return say(refusal{errc::bad_value, "a checkout needs a time to pay of at most an hour", {}});
  if (auto why = why_not_pin_for_shop(c.hold, c.reservation))
    return say(std::move(*why));
  pin(shop_payment(c.hold, c.reservation, c.window), {}, out);
}

void session::execute(const moment& at, const book_external& c, effects& out) {
  auto say = [&](reply body) { out.push_back(answer{std::move(body)}); };
  if (!is_valid_order_id(c.order_id))
    return say(refusal{errc::bad_value, std::string{"orderId "} + order_id_rule, {}});
  const auto* id = reservation_of(c.hold);
  if (id == nullptr) {
    auto why = why_not_pin_for_shop(c.hold, c.reservation);
    if (!why)
      why = why_not_amount(c, state_.holds.at(c.hold).amount, state_.holds.at(c.hold).currency);
    auto request = shop_payment(c.hold, c.reservation, {});
    request.contact = c.contact;
    return why ? say(std::move(*why)) : pin(std::move(request), c.order_id, out);
  }
  auto& r = state_.reservations.at(*id);
  if (r.pay.method != payment_method::external)
    return say(paid_otherwise(r));
  bool is_booked = r.state != reservation_state::paying;
  if (is_booked && r.order_id != c.order_id && !is_planted(planted::books_second_order))
    return say(
        refusal{errc::order_conflict, "the hold is booked under another orderId; void this order's payment", {}});
  if (auto why = why_not_amount(c, r.amount, r.currency))
    return say(std::move(*why));
  if (!is_booked) {
    r.order_id = c.order_id;
    r.contact = {clipped(c.contact.email, email_bytes_max), c.contact.muted};
    r.pay.checkout.reset();
    count({.checkouts = -1}, out);
    confirm_parts(r, out);
    confirm(at, *id, r, out);
  }
  say(describe(*id, r));
}

void session::execute(const moment& at, const release_external& c, effects& out) {
  auto say = [&](reply body) { out.push_back(answer{std::move(body)}); };
  if (const auto* id = reservation_of(c.hold)) {
    auto& r = state_.reservations.at(*id);
    if (r.pay.method != payment_method::external)
      return say(paid_otherwise(r));
    if (r.state != reservation_state::paying)
      return say(refusal{errc::order_conflict, "the hold is booked; refund its reservation instead", {}});
    end_checkout(at, *id, r, "PAYMENT_ABANDONED", out);
    return say(describe(*id, r));
  }
  const std::pair<const reservation_id, reservation>* last = nullptr; // it has ended already
  for (const auto& entry : state_.reservations)
    if (entry.second.hold == c.hold && entry.second.pay.method == payment_method::external &&
        (last == nullptr || entry.second.fence > last->second.fence))
      last = &entry;
  if (last != nullptr)
    return say(describe(last->first, last->second));
  if (!state_.holds.contains(c.hold))
    return say(unknown_hold(c.hold));
  say(refusal{errc::reservation_unknown, "no checkout was begun for this hold", {}});
}

} // namespace sluice::domain
