#include "domain/event/rules/hold_routing.hpp"

#include "domain/event/box_office/box_office_rules.hpp"
#include "domain/event/schedule/sale_schedule.hpp"
#include "domain/model/changes/override_rules.hpp"
#include "domain/model/definition/lookups.hpp"
#include "domain/model/exchange/exchange_rules.hpp"
#include "domain/model/payment/restores.hpp"
#include "domain/model/placed_lookups.hpp"
#include "domain/model/session/reservation.hpp"
#include "domain/model/waitlist/offer_rules.hpp"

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
std::optional<refusal> why_area_is_full(const event_context& ctx, const hold_routing::sources& from,
                                        const std::vector<priced_part>& parts, const override_set& allowed) {
  if (parts.size() < 2 || !from.guard.stopped().empty())
    return std::nullopt;
  for (const auto& part : parts)
    if (const auto* counts = from.stock.find(part.block); part.area && counts != nullptr &&
                                                          counts->available < part.quantity &&
                                                          !may_exceed_available(ctx.placed(), part.block, allowed))
      return refusal{
          errc::seat_not_available, {}, {}, broken_rule{.kind = rule_kind::stock, .item = item_ref{part.block}}};
  return std::nullopt;
}

/// The area decides, but this refusal names it, and spares the other blocks.
std::optional<refusal> why_reserved(const event_context& ctx, const inventory& stock, const route_hold& t,
                                    const std::vector<priced_part>& parts) {
  if (!stock.has_shares() || t.wish.terms.ignores_limits)
    return std::nullopt;
  for (const auto& part : parts)
    if (const auto* counts = stock.find(part.block);
        part.area && counts != nullptr &&
        takes_reserved_places(part.quantity, counts->available, stock.reserved_in(part.block), t.groups,
                              ctx.now().wall))
      return refusal{errc::reserved_for_group,
                     reserved_for_group_text,
                     {},
                     broken_rule{.kind = rule_kind::stock, .item = item_ref{part.block}}};
  return std::nullopt;
}

/// An import gives all sizes of a product, which are areas of one group, another category when their price changes.
bool is_same_category(const event_context& ctx, const line_item& bought, const line_item& taken) {
  if (bought.category == taken.category)
    return true;
  if (!bought.area || !taken.area || !ctx.is_active(correction_level))
    return false;
  const auto* one = area_at(ctx.placed(), bought.block);
  const auto* other = area_at(ctx.placed(), taken.block);
  return one != nullptr && other != nullptr && one->category == other->category && !one->groups.empty() &&
         one->groups == other->groups;
}

/// A booked item that moves within its category and ticket type keeps the price that was paid.
std::vector<line_item> at_paid_prices(const event_context& ctx, std::vector<line_item> taken,
                                      std::vector<line_item> given) {
  std::ranges::stable_sort(given, std::greater{}, &line_item::price);
  std::vector<line_item> priced;
  for (auto& item : taken) {
    for (auto& old : given) {
      if (old.quantity == 0 || item.quantity == 0 || old.type != item.type || !is_same_category(ctx, old, item))
        continue;
      auto& moved = priced.emplace_back(item);
      moved.quantity = std::min(old.quantity, item.quantity);
      moved.price = old.price;
      moved.includes = old.includes;
      old.quantity -= moved.quantity;
      item.quantity -= moved.quantity;
    }
    if (item.quantity > 0)
      priced.push_back(std::move(item));
  }
  return priced;
}

void waive_above(std::int64_t paid, std::vector<line_item>& items, needed_overrides& needs) {
  if (auto more = price_of(parts_of(items)) - paid; more > 0) {
    items = discounted_to(paid, items);
    needs.which.price = true;
    needs.waived = more;
  }
}

const char* why_not_found(errc why) {
  if (why == errc::sale_stopped)
    return sale_stopped_text;
  return why == errc::no_adjacent_seats
             ? "no row has so many seats side by side; ask for fewer, or set allowSplit"
             : "not enough seats are available; ask for fewer, or for another category or price";
}

/// Such a refusal says nothing about the buyer.
bool is_about_stock(errc why) {
  return refuses_everybody(why) || why == errc::not_enough_seats || why == errc::no_adjacent_seats ||
         why == errc::seat_unknown;
}

/// Whether the exchange or booking goes ahead in a closed sale and in stopped blocks.
bool is_box_office(const hold_routing::sources& from, const hold_spec& wish) {
  bool is_shop_after_restore = wish.terms.is_booking && !wish.terms.is_by_buyer && from.guard.awaits_orders();
  return (wish.terms.is_by_operator || is_shop_after_restore) && !from.is_cancelled;
}

bool changes_frozen_booking(const event_context& ctx, const hold_routing::sources& from, const hold_spec& wish) {
  return (wish.terms.is_booking || !wish.replaces.empty()) && from.guard.is_frozen(ctx.now(), wish.terms.reservation);
}

std::optional<refusal> why_not_exchange(const event_context& ctx, event_phase phase, const route_hold& t,
                                        const std::vector<priced_part>& taken) {
  const auto& wish = t.wish;
  if (wish.terms.has_no_visit)
    if (auto why = why_needs_visit(ctx.definition(), phase))
      return why;
  return why_not_at_price(wish, taken, t.extras, ctx.definition().cancel_deadline(), ctx.now().wall);
}

/// Staff can end a buyer group while its members wait, or have a visit.
std::optional<refusal> why_phase_is_lost(const event_context& ctx, event_phase phase, const route_hold& t) {
  const auto& d = ctx.definition();
  if (d.phases.empty() || !ctx.is_active(eligibility_level))
    return std::nullopt;
  if (t.wish.purpose == hold_purpose::hold)
    return why_not_their_phase(d, ctx.now().wall, phase, t.groups);
  bool is_for_buyer = t.wish.purpose == hold_purpose::offer || (t.wish.booking && t.wish.booking->is_saved_selection);
  if (!is_for_buyer || has_a_phase(d, t.groups))
    return std::nullopt;
  return refusal{
      errc::not_eligible, "no phase of the sale is open to this buyer", {}, broken_rule{.kind = rule_kind::phase}};
}

/// The last checks of a hold, since one that passes claims public stock. `taken` is all that it wants, with prices.
std::optional<refusal> clear_for_grant(const event_context& ctx, const hold_routing::sources& from, const route_hold& t,
                                       const std::vector<priced_part>& taken, override_set& needed) {
  if (t.wish.terms.is_by_buyer && changes_frozen_booking(ctx, from, t.wish))
    return frozen_refusal();
  if (auto why = why_not_exchange(ctx, from.phase, t, taken))
    return why;
  if (auto why = why_phase_is_lost(ctx, from.phase, t))
    return why;
  // The leader's session has counted the member's items when the visit began, and would not hear of more.
  if (auto party = t.wish.growth(t.extras) > 0 ? from.room.together().ticket_of(t.user) : ticket_number{};
      party && t.wish.purpose != hold_purpose::hold && from.room.book().state_of(party) == ticket_state::active)
    return refusal{errc::in_a_party, "somebody is buying for this user's party; try again after that visit", {}};
  if (!from.waitlists.restricts(t))
    return std::nullopt;
  if (is_box_office(from, t.wish) && (from.phase == event_phase::closed || !from.guard.stopped().empty()))
    return std::nullopt; // no offers are made, so the stock would stay reserved
  return from.waitlists.claim_public_stock(ctx, from.stock, t, taken, needed);
}

} // namespace

bool hold_routing::needs_seats(const event_context& ctx, const route_hold& t) {
  router_.prepare(ctx.placement(), ctx.entry());
  auto names_seats = [](const wanted_part& part) { return !part.area; };
  return t.wish.best ||
         (router_.has_waiting_lists() && std::any_of(t.wish.parts.begin(), t.wish.parts.end(), names_seats));
}

void hold_routing::postpone(event_context& ctx, const route_hold& t) {
  router_.prepare(ctx.placement(), ctx.entry());
  auto again = t;
  again.waits_since = t.waits_since.value_or(router_.granted_count());
  ctx.send_to_self(std::move(again));
}

void hold_routing::route(event_context& ctx, const sources& from, const route_hold& t) {
  router_.prepare(ctx.placement(), ctx.entry());
  hold_routed routed{.hold = t.wish.hold, .is_trial = t.wish.terms.is_trial};
  if (auto extras = router_.extras_in(t); extras != t.extras) {
    routed.extras = std::move(extras);
  } else if (auto why = decide(ctx, from, t, routed)) {
    routed.parts.clear();
    routed.refused = std::make_shared<const refusal>(std::move(*why));
  } else {
    auto net = net_parts(routed.parts, t.wish.reusable());
    // A rebooking's hold has a part in each of its blocks, since they keep its deadline and check its payment.
    auto asked = t.wish.takes_over ? in_all_blocks(net, routed.parts) : wanted_of(net);
    routed.currency = ctx.definition().currency;
    routed.is_frozen = changes_frozen_booking(ctx, from, t.wish);
    routed.asked = asked.size();
    grant(ctx, from, t, routed, asked);
  }
  ctx.send_to_session(t.user, std::move(routed));
}

std::optional<refusal> hold_routing::decide(const event_context& ctx, const sources& from, const route_hold& t,
                                            hold_routed& routed) {
  const auto& wish = t.wish;
  const auto& allowed = wish.terms.allowed;
  auto& needed = routed.needs.which;
  routed.needs.names_all_rules = allowed.limits && ctx.is_active(override_scope_level);
  if (wish.booking)
    if (auto why = why_id_is_unusable(from.owners, wish, router_.has_granted(wish.booking->reservation)))
      return why;
  if (wish.booking && wish.booking->is_saved_selection && from.phase == event_phase::closed)
    return refusal{errc::event_closed, "the sale is over", {}};
  if (wish.terms.has_no_visit)
    if (auto why = why_not_their_phase(ctx.definition(), ctx.now().wall, from.phase, t.groups))
      return why;
  if (auto why = price(ctx, from, t, routed)) {
    if (!allowed.limits || wish.terms.ignores_limits)
      return why;
    auto exempt = t;
    exempt.wish.terms.ignores_limits = true;
    routed.needs = {.names_all_rules = routed.needs.names_all_rules};
    routed.needs.add_rule(why->detail);
    if (auto still = price(ctx, from, exempt, routed))
      return still;
    router_.name_broken_rules(t, items_of(routed.parts), routed.needs);
  }
  auto net = net_parts(routed.parts, wish.reusable());
  bool may_be_off_sale = wish.booking || allowed.off_sale;
  if (may_be_off_sale)
    if (auto why = wish.booking ? why_not_book(ctx.placed(), from.guard, wish, routed.parts, needed)
                                : why_not_on_sale(ctx.placed(), net, allowed, needed))
      return why;
  if (auto why = why_area_is_full(ctx, from, net, allowed))
    return why;
  if (auto why = claims_.check(ctx.entry(), from.stock, wish, routed.parts, needed))
    return why;
  if (auto why = why_reserved(ctx, from.stock, t, net)) {
    if (!allowed.limits)
      return why;
    routed.needs.add_rule(why->detail);
  }
  if (needs_seats(ctx, t))
    if (auto why = why_taken(ctx, from, may_be_off_sale ? without_off_sale(ctx.placed(), net) : net))
      return why;
  return clear_for_grant(ctx, from, t, routed.parts, needed);
}

std::optional<refusal> hold_routing::screen_offer(const event_context& ctx, const sources& from,
                                                  const waiting_entry& entry, const list_id& pool,
                                                  const buyer_standing& buyer) {
  router_.prepare(ctx.placement(), ctx.entry());
  // A refused attempt would be recorded each time, and one that is refused with the whole sale would come again at once.
  for (const auto& part : entry.wish.with) {
    const auto* area = router_.rules()->area(part.block);
    const auto* counts = from.stock.find(part.block);
    bool is_given = std::ranges::count(entry.wish.give, part.block, &wanted_part::block) > 0;
    if (area == nullptr || area->cancelled || from.guard.is_stopped(part.block) ||
        (!is_given && counts != nullptr && counts->available < part.quantity))
      return refusal{errc::seat_not_available, {}, {}};
  }
  auto request = request_of(entry, pool, buyer);
  if (const auto* code = std::get_if<errc>(&request))
    return *code == errc::ok ? std::nullopt : std::optional{refusal{*code, {}, {}}};
  hold_routed routed;
  const auto& hold = std::get<route_hold>(request);
  auto why = price(ctx, from, hold, routed);
  if (why && is_about_stock(why->why))
    return std::nullopt;
  if (!why && from.stock.has_shares())
    why = why_reserved(ctx, from.stock, hold, net_parts(routed.parts, hold.wish.gives));
  return why ? why : clear_for_grant(ctx, from, hold, routed.parts, routed.needs.which);
}

std::variant<route_hold, errc> hold_routing::request_of(const waiting_entry& entry, const list_id& pool,
                                                        const buyer_standing& buyer) const {
  auto request = request_for_turn(entry.effective_wish(), pool.area, buyer);
  if (auto* hold = std::get_if<route_hold>(&request)) {
    hold->extras = router_.extras_in(*hold);
    auto seats = buyer.seats + hold->wish.count(hold->extras);
    hold->total = user_total{seats - std::min<std::uint64_t>(seats, count_of(hold->wish.gives, hold->extras)), 0, 1};
  }
  return request;
}

void hold_routing::add_obstacles(const std::shared_ptr<const placed_event>& placed, const sale_terms& terms,
                                 std::uint32_t level, const waiting_lists& lists, waiting_list_reply& found) const {
  for (auto& listed : found.entries) {
    const auto* buyer = listed.position > 0 ? lists.standing_of(listed.entry.user) : nullptr;
    if (buyer == nullptr)
      continue;
    router_.follow(placed);
    auto request = request_of(listed.entry, listed.entry.list, *buyer);
    const auto* hold = std::get_if<route_hold>(&request);
    auto items = hold != nullptr ? router_.items_in(hold->wish.parts) : std::nullopt;
    if (!items)
      continue;
    auto why = hold->wish.best ? std::nullopt : check_rules(*router_.rules(), router_.position_of(*hold), *items);
    if (!why)
      why = router_.check_limit(*hold, terms, level);
    if (!why && !has_a_phase(placed->definition, buyer->groups))
      why = refusal{errc::not_eligible, {}, {}, broken_rule{.kind = rule_kind::phase}};
    if (why && why->rule) {
      listed.blocked_for = why->why;
      listed.rule = std::move(why->rule);
    }
  }
}

std::optional<refusal> hold_routing::why_not_wait(const event_context& ctx, const waiting_wish& wish,
                                                  const std::vector<std::string>& groups) {
  if (!ctx.is_active(eligibility_level))
    return std::nullopt;
  router_.prepare(ctx.placement(), ctx.entry());
  auto parts = wish.with;
  if (const auto* area = area_named(ctx.placed(), wish.area))
    parts.insert(parts.begin(), {area->number, true, {}, 1});
  auto items = router_.items_in(parts);
  if (!items)
    return refusal{errc::area_unknown, "the event has no such area", {}};
  for (const auto& item : *items)
    if (auto why = why_not_eligible(*router_.rules(), groups, item))
      return why;
  const auto* category = find_by_id(ctx.definition().categories, wish.category);
  if (category == nullptr || is_eligible(category->eligible, groups))
    return std::nullopt;
  return refusal{errc::not_eligible,
                 category->name + " is not open to this buyer",
                 {},
                 broken_rule{rule_kind::category, category->id, category->name}};
}

std::shared_ptr<const rule_set> hold_routing::requirements(const event_context& ctx) {
  if (ctx.definition().groups.empty())
    return nullptr;
  router_.prepare(ctx.placement(), ctx.entry());
  return router_.has_requirements() ? router_.rules() : nullptr;
}

void hold_routing::on(event_context& ctx, const check_loss& t, const sale_guard& guard) {
  if (t.groups.empty() && !requirements(ctx))
    return;
  router_.prepare(ctx.placement(), ctx.entry());
  auto frozen = guard.has_frozen(ctx.now()) ? std::make_shared<const mismatches>(guard.found()) : nullptr;
  ctx.send_to_session(t.user, loss_checked{t, router_.rules(), std::move(frozen)});
}

std::vector<priced_part> hold_routing::price_restored(const event_context& ctx, const std::vector<wanted_part>& parts) {
  if (!names_types(parts) && !has_tax_or_fee(ctx.definition()))
    return {};
  router_.prepare(ctx.placement(), ctx.entry());
  return router_.price_sold(parts);
}

std::optional<refusal> hold_routing::price(const event_context& ctx, const sources& from, const route_hold& t,
                                           hold_routed& routed) const {
  if (!is_box_office(from, t.wish) && (!from.blocks.is_open() || from.phase == event_phase::closed))
    return refusal{errc::event_closed, t.wish.booking && from.is_cancelled ? "the event is cancelled" : "", {}};
  auto items = router_.items_in(t.wish.parts);
  if (!items)
    return refusal{errc::seat_unknown, "the event does not have all of these seats and areas", {}};
  auto is_removed = [&ctx](const line_item& item) {
    return item.area && ctx.placed().blocks[item.block.value - 1].retired;
  };
  bool is_keyed_change = t.wish.purpose == hold_purpose::booking || t.wish.purpose == hold_purpose::exchange;
  if (is_keyed_change && ctx.is_active(removed_area_level) && std::ranges::any_of(*items, is_removed))
    return refusal{errc::area_unknown, "the event has no such area", {}};
  // No block is asked for an item that the buyer has already, and without its category it would be free.
  auto has_no_price = [&ctx](const line_item& item) {
    return find_by_id(ctx.definition().categories, ctx.placed().categories.at(item.category)) == nullptr;
  };
  if (!t.wish.reusable().empty() && ctx.is_active(pin_level) && std::ranges::any_of(*items, has_no_price))
    return refusal{errc::seat_not_available, "the event no longer sells this category", {}};
  if (auto why = router_.check_limit(t, from.blocks.terms(), ctx.now().level))
    return why;
  // An operator can ignore the limit, but memory and the total price must stay bounded. Bridges accept far fewer.
  if (constexpr std::uint64_t items_max = 1'000'000; t.wish.count() > items_max)
    return refusal{errc::too_many_seats, "at most " + std::to_string(items_max) + " seats and places at once", {}};
  auto buyer = router_.position_of(t);
  if (t.wish.best)
    if (auto why = add_best_seats(ctx, from, t, buyer, *items))
      return why;
  if (auto why = router_.decide(buyer, types_taken_, *items))
    return why;
  if (t.wish.terms.is_complimentary)
    for (auto& item : *items) {
      item.price = 0;
      item.includes = {};
    }
  if (t.wish.terms.is_booking) {
    *items = at_paid_prices(ctx, std::move(*items), buyer.gives);
    if (t.wish.terms.allowed.price)
      waive_above(price_of(t.wish.gives), *items, routed.needs);
    if (auto why = router_.prices().why_tax_differs(buyer.gives, *items))
      return why;
  }
  if (t.wish.booking && t.wish.booking->value && t.wish.terms.allowed.price)
    waive_above(*t.wish.booking->value, *items, routed.needs);
  routed.parts = parts_of(std::move(*items));
  return std::nullopt;
}

std::optional<refusal> hold_routing::add_best_seats(const event_context& ctx, const sources& from, const route_hold& t,
                                                    const buyer_position& buyer, std::vector<line_item>& items) const {
  const auto& best = *t.wish.best;
  auto allowed = router_.categories_for(best, buyer, types_taken_, items);
  if (auto* why = std::get_if<refusal>(&allowed))
    return std::move(*why);
  seat_request request{best.quantity, best.wheelchair, best.allow_split,
                       std::get<std::vector<bool>>(std::move(allowed)), seats_among(t.wish.parts)};
  auto unreserved = request;
  for (std::uint32_t category = 0; category < request.categories.size(); ++category)
    if (request.categories[category] && from.waitlists.reserves_category(category, t))
      unreserved.categories[category] = false;
  auto choice = from.seats.find(ctx, from.guard, unreserved);
  if (choice.why != errc::ok && unreserved.categories != request.categories)
    choice = from.seats.find(ctx, from.guard, request); // `clear_for_grant` then says why the buyer cannot have them
  if (choice.why != errc::ok)
    return refusal{choice.why, why_not_found(choice.why), {}};
  for (std::size_t i = 0; i < choice.seats.size(); ++i) {
    auto [block, seat] = choice.seats[i];
    auto category = ctx.placed().blocks[block.value - 1].seats[seat].category;
    items.push_back({block, false, seat, 1, category, best.types.empty() ? std::string{} : best.types[i]});
  }
  return std::nullopt;
}

/// A block reports a returned seat one superstep late. Until then, the seat must not slip past a waiting list.
std::optional<refusal> hold_routing::why_taken(const event_context& ctx, const sources& from,
                                               const std::vector<priced_part>& parts) const {
  if (!router_.has_waiting_lists())
    return std::nullopt;
  refusal taken{errc::seat_not_available, {}, {}};
  for (const auto& part : parts)
    for (const auto& seat : part.seats)
      if (!from.guard.is_stopped(part.block) && !from.seats.is_free(ctx, from.guard, {part.block, seat.seat}))
        taken.seats.emplace_back(part.block, seat.seat);
  return taken.seats.empty() ? std::nullopt : std::optional{std::move(taken)};
}

void hold_routing::grant(event_context& ctx, const sources& from, const route_hold& t, const hold_routed& routed,
                         const std::vector<wanted_part>& net) {
  const auto& wish = t.wish;
  bool pins = wish.booking.has_value();
  bool by_box_office = is_box_office(from, wish);
  const auto& terms = wish.terms;
  bool takes_reserved =
      terms.ignores_limits || (routed.needs.names_all_rules ? routed.needs.which : terms.allowed).limits;
  for (const auto& part : net) {
    if (!part.area) {
      ctx.send(entity_ref::of_seat_block(ctx.number(), part.block),
               hold_seats{wish.hold, t.user, part.seats, wish.deadline, std::nullopt, true, by_box_office, pins,
                          terms.allowed.off_sale, terms.is_trial});
      continue;
    }
    auto allowed = ctx.placed().blocks[part.block.value - 1].retired ? override_set{} : terms.allowed;
    ctx.send(entity_ref::of_area(ctx.number(), part.block),
             hold_places{wish.hold, t.user, part.quantity, wish.deadline, std::nullopt, true, by_box_office, pins,
                         allowed, terms.is_trial, router_.has_shares() ? t.groups : std::vector<std::string>{},
                         takes_reserved});
  }
  if (terms.is_trial)
    return;
  from.seats.claim(ctx, from.guard, seats_among(net));
  claims_.add(ctx.entry(), ctx.placed(), from.stock, wish, routed.parts, net);
  router_.note_granted(t, items_of(routed.parts));
  types_changed taken;
  add_tickets(taken.by, routed.parts);
  count_types(ctx, taken, from.waitlists);
}

void hold_routing::count_types(event_context& ctx, const types_changed& t, event_waitlists& waitlists) {
  add_tickets(types_taken_, t.by);
  for (const auto& change : t.by)
    if (const auto* type = find_by_id(ctx.definition().ticket_types, change.type); type != nullptr && type->quota) {
      ctx.mark_board_changed();
      if (change.count < 0)
        waitlists.reconsider_skipped(errc::ticket_type_sold_out);
    }
}

void hold_routing::record_rules(event_context& ctx, const placed_event* before) {
  auto record_of = [&ctx](const placed_event& placed) {
    rules_defined record{rules_of(placed)};
    if (!ctx.is_active(access_record_level))
      return record;
    record.phases = placed.definition.phases;
    id_index areas{placed.definition.areas};
    for (const auto& block : placed.blocks)
      if (const auto* area = block.area && !block.retired ? areas.find(block.id) : nullptr)
        for (const auto& share : area->reserved)
          record.reserved.push_back({block.number, share});
    return record;
  };
  if (auto record = record_of(ctx.placed()); record != (before != nullptr ? record_of(*before) : rules_defined{}))
    ctx.record(std::move(record));
}

} // namespace sluice::domain
