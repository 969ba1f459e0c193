// The event's step of a routed hold, and what it keeps for it: the counts of ticket types and the buyers' groups.
#include "domain/box_office/box_office_rules.hpp"
#include "domain/definition/lookups.hpp"
#include "domain/event/event.hpp"

#include <algorithm>
#include <functional>
#include <memory>
#include <utility>

namespace sluice::domain {

namespace {

std::vector<seat_ref> seats_among(const std::vector<wanted_part>& parts) {
  std::vector<seat_ref> seats;
  for (const auto& part : parts)
    for (auto seat : part.seats)
      seats.push_back({part.block, seat});
  return seats;
}

/// Spares the other blocks of a hold that is bound to fail: they would keep stock from the entry's later holds.
std::optional<refusal> why_area_is_full(const event_head& head, const std::vector<priced_part>& parts) {
  if (parts.size() < 2 || !head.found.stopped.empty())
    return std::nullopt;
  for (const auto& part : parts)
    if (auto known = head.stock.find(part.block);
        part.area && known != head.stock.end() && known->second.available < part.quantity)
      return refusal{
          errc::seat_not_available, {}, {}, broken_rule{.kind = rule_kind::stock, .item = item_ref{part.block}}};
  return std::nullopt;
}

/// A booked item that moves within its category and ticket type keeps the price that was paid.
std::vector<line_item> at_paid_prices(std::vector<line_item> taken, std::vector<line_item> given) {
  std::ranges::stable_sort(given, std::greater{}, &line_item::price);
  std::vector<line_item> priced;
  for (auto& item : taken) {
    for (auto& old : given) {
      if (old.category != item.category || old.type != item.type || old.quantity == 0 || item.quantity == 0)
        continue;
      auto& moved = priced.emplace_back(item);
      moved.quantity = std::min(old.quantity, item.quantity);
      moved.price = old.price;
      old.quantity -= moved.quantity;
      item.quantity -= moved.quantity;
    }
    if (item.quantity > 0)
      priced.push_back(std::move(item));
  }
  return priced;
}

const char* why_not_found(errc why) {
  if (why == errc::sale_stopped)
    return sale_stopped_text;
  return why == errc::no_adjacent_seats
             ? "no row has so many seats side by side; ask for fewer, or set allowSplit"
             : "not enough seats are available; ask for fewer, or for another category or price";
}

} // namespace

void event::on(const moment& at, const route_hold& t, effects& out) {
  router_.prepare(head_.placed, at.index);
  auto names_seats = [](const wanted_part& part) { return !part.area; };
  bool needs_seats = t.wish.best || (router_.has_waiting_lists() &&
                                     std::any_of(t.wish.parts.begin(), t.wish.parts.end(), names_seats));
  // A block decides a hold under the pending definition, so it must not be priced under the old one.
  bool awaits_definition = asked_ && at.now.level >= deferral_level;
  if (awaits_definition || (needs_seats && !seats_ready(at, out))) {
    auto again = t;
    again.waits_since = t.waits_since.value_or(router_.granted_count());
    out.push_back(tell{entity_ref::of_event(number_), std::move(again)});
    return;
  }
  hold_routed routed{t.wish.hold};
  std::vector<priced_part> net;
  const auto& booking = t.wish.booking;
  auto why = booking ? why_id_is_unusable(head_, *booking, router_.has_granted(booking->reservation)) : std::nullopt;
  if (!why)
    why = price_hold(at, t, routed.parts);
  if (!why && booking)
    why = why_not_book(head_, *booking, routed.parts);
  if (!why) {
    net = net_parts(routed.parts, t.wish.gives);
    why = why_area_is_full(head_, net);
  }
  if (!why && needs_seats)
    why = booking ? why_taken(at, without_off_sale(*head_.placed, net)) : why_taken(at, net);
  if (!why)
    why = booking ? why_reserved(at, t, without_off_sale(*head_.placed, routed.parts))
                  : why_reserved(at, t, routed.parts);
  if (why) {
    routed.parts.clear();
    routed.refused = std::make_shared<const refusal>(std::move(*why));
  } else {
    routed.currency = definition().currency;
    routed.asked = net.size();
    forward_hold(at, t, routed.parts, wanted_of(net), out);
  }
  out.push_back(tell{entity_ref::of_session(number_, t.user), std::move(routed)});
}

std::optional<refusal> event::price_hold(const moment& at, const route_hold& t, std::vector<priced_part>& priced) {
  if (!is_box_office(t.wish) && (!head_.window_told_open || phase(at.now.wall) == event_phase::closed))
    return refusal{errc::event_closed, t.wish.booking ? "the event is cancelled" : "", {}};
  auto items = router_.items_in(t.wish.parts);
  if (!items)
    return refusal{errc::seat_unknown, "the event does not have all of these seats and areas", {}};
  if (auto why = router_.check_limit(t, head_.terms_told))
    return why;
  // An operator can ignore the limit, but memory and the total price must stay bounded. Bridges accept far fewer.
  if (constexpr std::uint64_t items_max = 1'000'000; t.wish.count() > items_max)
    return refusal{errc::too_many_seats, "at most " + std::to_string(items_max) + " seats and places at once", {}};
  auto buyer = router_.position_of(t);
  if (t.wish.best)
    if (auto why = add_best_seats(at, t, buyer, *items))
      return why;
  if (auto why = router_.decide(buyer, head_.types_taken, *items))
    return why;
  if (t.wish.terms.is_complimentary)
    for (auto& item : *items)
      item.price = 0;
  priced =
      parts_of(t.wish.terms.is_booking ? at_paid_prices(std::move(*items), std::move(buyer.gives)) : std::move(*items));
  return std::nullopt;
}

std::optional<refusal> event::add_best_seats(const moment& at, const route_hold& t, const buyer_position& buyer,
                                             std::vector<line_item>& items) {
  const auto& best = *t.wish.best;
  auto allowed = router_.categories_for(best, buyer, head_.types_taken, items);
  if (auto* why = std::get_if<refusal>(&allowed))
    return std::move(*why);
  seat_request request{best.quantity, best.wheelchair, best.allow_split,
                       std::get<std::vector<bool>>(std::move(allowed)), seats_among(t.wish.parts)};
  auto unreserved = request;
  for (std::uint32_t category = 0; category < request.categories.size(); ++category)
    if (request.categories[category] && is_category_reserved(category, t))
      unreserved.categories[category] = false;
  auto choice = find_seats(at, unreserved);
  if (choice.why != errc::ok && unreserved.categories != request.categories)
    choice = find_seats(at, request); // `why_reserved` then says why the buyer cannot have them
  if (choice.why != errc::ok)
    return refusal{choice.why, why_not_found(choice.why), {}};
  for (std::size_t i = 0; i < choice.seats.size(); ++i) {
    auto [block, seat] = choice.seats[i];
    auto category = head_.placed->blocks[block.value - 1].seats[seat].category;
    items.push_back({block, false, seat, 1, category, best.types.empty() ? std::string{} : best.types[i]});
  }
  return std::nullopt;
}

/// A block reports a returned seat one superstep late. Until then, the seat must not slip past a waiting list.
std::optional<refusal> event::why_taken(const moment& at, const std::vector<priced_part>& parts) {
  if (!router_.has_waiting_lists())
    return std::nullopt;
  const auto& stopped = head_.found.stopped;
  refusal taken{errc::seat_not_available, {}, {}};
  for (const auto& part : parts)
    for (const auto& seat : part.seats)
      if (!std::binary_search(stopped.begin(), stopped.end(), part.block) && !is_seat_free(at, {part.block, seat.seat}))
        taken.seats.emplace_back(part.block, seat.seat);
  return taken.seats.empty() ? std::nullopt : std::optional{std::move(taken)};
}

void event::forward_hold(const moment& at, const route_hold& t, const std::vector<priced_part>& priced,
                         const std::vector<wanted_part>& net, effects& out) {
  const auto& wish = t.wish;
  bool pins = wish.booking.has_value();
  for (const auto& part : net)
    if (part.area)
      out.push_back(
          tell{entity_ref::of_area(number_, part.block), hold_places{wish.hold, t.user, part.quantity, wish.deadline,
                                                                     std::nullopt, true, is_box_office(wish), pins}});
    else
      out.push_back(tell{entity_ref::of_seat_block(number_, part.block),
                         hold_seats{wish.hold, t.user, part.seats, wish.deadline, std::nullopt, true,
                                    is_box_office(wish), pins, pins && wish.booking->takes_off_sale}});
  claim_seats(at, seats_among(net));
  router_.note_granted(t, items_of(priced));
  types_changed taken;
  add_tickets(taken.by, priced);
  on(at, taken, out);
}

void event::on(const moment&, const types_changed& t, effects&) {
  add_tickets(head_.types_taken, t.by);
  for (const auto& change : t.by)
    if (const auto* type = find_by_id(definition().ticket_types, change.type); type != nullptr && type->quota) {
      board_changed_ = true;
      if (change.count < 0)
        head_.lists.reconsider_skipped(errc::ticket_type_sold_out);
    }
}

void event::note_rules(const placed_event* before, effects& out) const {
  if (auto rules = rules_of(*head_.placed); rules != (before != nullptr ? rules_of(*before) : rule_set{}))
    out.push_back(fact{rules_defined{std::move(rules)}});
}

std::vector<std::string> event::groups_of(const join& c) const {
  const auto& d = definition();
  if (d.buyer_groups.empty())
    return {};
  return buyer_group_ids(d, mask_of(d, c.groups) | (c.access_code.empty() ? 0 : groups_for_code(d, c.access_code)));
}

std::optional<std::uint32_t> event::lane_of(const join& c, ticket_number live) const {
  auto lane = lane_for(definition(), c.access_code);
  if (lane || groups_for_code(definition(), c.access_code) == 0)
    return lane;
  return live ? room_.apart().lane_of(live) : 0; // the code of a buyer group need not open a lane
}

} // namespace sluice::domain
