#include "domain/model/payment/refund_rules.hpp"

#include "domain/model/idempotency/request_keys.hpp"
#include "domain/model/money.hpp"

#include <algorithm>

namespace sluice::domain {

namespace {

constexpr const char* disputed_text =
    "the payment is disputed, so a refund could pay the buyer twice; answer the dispute "
    "at the provider, or return the seats with an amount of 0";
constexpr const char* lost_text =
    "a lost dispute has taken the rest of the payment; return any seats with an amount of 0";

} // namespace

std::optional<refusal> why_buyer_cannot_return(const reservation& r, const std::vector<wanted_part>& items) {
  if (r.pay.method == payment_method::external)
    return refusal{
        errc::cancellation_closed, "this reservation was made through a shop; ask the shop to change it", {}};
  if (r.box_office)
    return refusal{errc::cancellation_closed, box_office_text, {}};
  if (r.state != reservation_state::confirmed)
    return refusal{errc::not_cancellable,
                   "only items of a confirmed reservation can be returned; this one is " +
                       std::string{word_of(r.state)},
                   {}};
  if (r.is_disputed())
    return refusal{errc::not_cancellable, "the payment is disputed; contact the organiser", {}};
  auto parts = divide(r.parts, items);
  if (!parts)
    return refusal{errc::item_not_owned, "the reservation does not have all of these items any more", {}};
  if (r.tickets.would_void_used(r.parts, parts->kept))
    return refusal{errc::already_checked_in, "a ticket that is checked in cannot be returned", {}};
  return std::nullopt;
}

std::variant<refund_plan, refusal> plan_refund(const reservation& r, const refund_reservation& c, std::uint32_t level) {
  auto refuse = [](errc why, std::string detail) { return refusal{why, std::move(detail), {}}; };
  if (c.source == refund_source::shop && r.pay.method != payment_method::external)
    return refuse(errc::not_refundable, "the reservation was not booked by the shop; an operator can refund it");
  bool is_confirmed = r.state == reservation_state::confirmed;
  if (!is_confirmed && r.cancelled_by == 0)
    return refuse(errc::not_refundable,
                  "the reservation is " + std::string{word_of(r.state)} + ", and has nothing to refund");
  if (!is_confirmed && !c.parts.empty())
    return refuse(errc::not_refundable, "the reservation is cancelled and has no seats");
  auto parts = is_confirmed ? divide(r.parts, c.parts) : std::optional{divided_parts{}};
  if (!parts)
    return missing_items_refusal();
  if (c.all_seats || (c.parts.empty() && !c.amount))
    std::swap(parts->returned, parts->kept);
  auto left = r.left();
  auto value = r.value_of(*parts, level);
  if (!c.parts.empty() && level < payment_split_level)
    value = std::min(value, price_of(parts->returned));
  auto amount = c.amount.value_or(value);
  if (!is_confirmed && !c.amount && amount < left)
    return refuse(errc::not_refundable, "the reservation is cancelled, and " + amount_text(left, r.currency) + " " +
                                            r.currency + " was kept; to refund that too, give the amount");
  if (amount > left)
    return refuse(errc::refund_too_large,
                  "only " + amount_text(left, r.currency) + " " + r.currency + " is left to refund");
  if (amount == 0 && parts->returned.empty())
    return is_confirmed
               ? refuse(errc::bad_value, "a refund without seats needs an amount above 0")
               : refuse(errc::not_refundable, "the reservation is cancelled, and nothing more is to be refunded");
  auto split = split_of(r);
  auto undisputed = r.blocks_refunds() ? 0 : split.tickets + split.kept - r.covered_by_dispute(left);
  if (amount > 0 && r.is_disputed() && undisputed <= 0)
    return refuse(errc::not_refundable, r.blocks_refunds() ? disputed_text : lost_text);
  if (c.amount && amount > 0 && r.is_disputed() && amount > undisputed)
    return refuse(errc::refund_too_large, "the lost dispute has left only " + amount_text(undisputed, r.currency) +
                                              " " + r.currency + " to refund");
  auto withheld = c.amount ? 0 : r.tickets_covered_by_dispute(amount);
  if (r.refunds.size() >= refunds_max && !(is_confirmed && parts->kept.empty()))
    return refuse(errc::not_refundable, "the reservation has " + std::to_string(refunds_max) +
                                            " refunds; it can only be cancelled as a whole");
  return refund_plan{std::move(*parts), amount - withheld, withheld};
}

} // namespace sluice::domain
