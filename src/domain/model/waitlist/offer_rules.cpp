#include "domain/model/waitlist/offer_rules.hpp"

#include "domain/model/exchange/exchange_rules.hpp"
#include "domain/model/session/reservation.hpp"

#include <algorithm>
#include <utility>

namespace sluice::domain {

std::variant<hold_spec, errc> hold_for_turn(const waiting_wish& wish, block_number area, std::vector<priced_part> gives,
                                            bool has_most_holds) {
  if (area && count_of(split_off(gives, area).returned) >= wish.quantity)
    return errc::not_exchangeable; // the area that the user wants to leave
  if (gives.empty() && has_most_holds)
    return errc::limit_per_user;
  std::vector<std::string> types(wish.ticket_type.empty() ? 0 : wish.quantity, wish.ticket_type);
  hold_spec hold{{}, hold_purpose::offer};
  if (area)
    hold.parts.push_back({area, true, {}, wish.quantity, std::move(types)});
  else
    hold.best = best_wish{wish.quantity, wish.category, std::nullopt, 0, true, std::move(types)};
  for (const auto& part : wish.with)
    add_wanted(hold.parts, {part.block, true, 0, part.quantity});
  hold.terms.is_booking = hold.terms.is_by_buyer = !gives.empty();
  hold.terms.reservation = wish.reservation.value_or(reservation_id{});
  hold.gives = std::move(gives);
  return hold;
}

std::variant<route_hold, errc> request_for_turn(const waiting_wish& wish, block_number area,
                                                const buyer_standing& buyer) {
  route_hold request{buyer.user, {}};
  std::vector<priced_part> gives;
  for (const auto& owned : buyer.items) {
    request.has.insert(request.has.end(), owned.parts.begin(), owned.parts.end());
    if (owned.is_booked || owned.exchangeable)
      request.relies_on.insert(request.relies_on.end(), owned.parts.begin(), owned.parts.end());
    if (!wish.reservation || owned.exchangeable != wish.reservation)
      continue;
    if (owned.has_check_ins)
      return errc::ok;
    if (auto divided = divide(owned.parts, wish.give))
      gives = std::move(divided->returned);
  }
  auto hold = hold_for_turn(wish, area, std::move(gives), buyer.has_most_holds);
  if (const auto* why = std::get_if<errc>(&hold))
    return *why;
  request.wish = std::move(std::get<hold_spec>(hold));
  request.groups = buyer.groups;
  request.is_shared = buyer.is_shared;
  return request;
}

bool refuses_everybody(errc why) {
  return why == errc::event_closed || why == errc::sale_stopped;
}

} // namespace sluice::domain
