// The event's hooks for waiting lists: it feeds them the stock, keeps public holds away from what they reserve, and asks
// sessions to make the offers. Offers begin on pulses, so nobody waits for an answer.
#include "base/core/planted.hpp"
#include "domain/definition/lookups.hpp"
#include "domain/event/event.hpp"
#include "domain/exchange/exchange_rules.hpp"
#include "domain/waitlist/offer_rules.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace sluice::domain {

namespace {

constexpr std::uint32_t listed_quantity_max = 100;

/// The stock that the definition's lists wait for, without its counts.
std::vector<stock_pool> pools_of(const placed_event& placed) {
  const auto& d = placed.definition;
  std::set<std::uint32_t> listed_categories;
  for (std::uint32_t number = 0; number < placed.categories.size(); ++number)
    if (const auto* category = find_by_id(d.categories, placed.categories[number]);
        category != nullptr && category->waiting_list)
      listed_categories.insert(number);
  std::map<std::string_view, const area_definition*> areas;
  for (const auto& area : d.areas)
    if (!area.cancelled)
      areas.emplace(area.id, &area);
  std::vector<stock_pool> pools;
  std::set<std::uint32_t> with_seats;
  for (const auto& block : placed.blocks) {
    for (const auto& seat : block.seats)
      if (!seat.retired && listed_categories.contains(seat.category))
        with_seats.insert(seat.category);
    auto area = block.area ? areas.find(block.id) : areas.end();
    if (area == areas.end())
      continue;
    stock_pool pool{{block.number}, {}};
    if (area->second->waiting_list)
      pool.lists.push_back(pool.id);
    if (listed_categories.contains(block.category))
      pool.lists.push_back({{}, block.category});
    if (!pool.lists.empty())
      pools.push_back(std::move(pool));
  }
  for (auto category : with_seats)
    pools.push_back({{{}, category}, {list_id{{}, category}}});
  return pools;
}

std::optional<list_id> list_named(const placed_event& placed, const waiting_wish& wish) {
  if (const auto* area = area_named(placed, wish.area))
    return list_id{area->number};
  auto category = std::find(placed.categories.begin(), placed.categories.end(), wish.category);
  if (category == placed.categories.end())
    return std::nullopt;
  return list_id{{}, static_cast<std::uint32_t>(category - placed.categories.begin())};
}

bool is_valid_wish(const waiting_wish& wish) {
  return wish.area.empty() != wish.category.empty() && wish.quantity > 0 && wish.quantity <= listed_quantity_max &&
         wish.reservation.has_value() != wish.give.empty() &&
         std::all_of(wish.give.begin(), wish.give.end(),
                     [](const auto& p) { return p.count() <= listed_quantity_max; });
}

waiting_entry_moved moved_record(const waiting_entry& e) {
  waiting_entry_moved moved{e.number, e.user, e.state, e.wish, e.skipped_for};
  if (e.expires != wall_time{})
    moved.hold = e.offer();
  return moved;
}

/// Such a refusal says nothing about the buyer.
bool is_about_stock(errc why) {
  return refuses_everybody(why) || why == errc::not_enough_seats || why == errc::no_adjacent_seats ||
         why == errc::seat_unknown;
}

/// Whether the buyer has booked as much of the area as one person may have. Such an entry could be served only after they have
/// given a place back, and would hand it to them again.
bool has_booked_limit(const event_definition& d, const waiting_entry& e, const buyer_standing& buyer) {
  std::uint64_t booked = 0;
  for (const auto& owned : buyer.items)
    for (const auto& part : owned.parts)
      booked += owned.exchangeable && part.block == e.list.area ? part.quantity : 0;
  const auto* area = booked > 0 ? find_by_id(d.areas, e.wish.area) : nullptr;
  return area != nullptr && area->limit_per_user != 0 && booked >= area->limit_per_user;
}

refusal reserved_for_list() {
  return {errc::reserved_for_waiting_list, "returned seats and places go to the waiting list first", {}};
}

} // namespace

// ---- stock ----------------------------------------------------------------------------------------------------------

void event::define_lists(const moment& at) {
  if (head_.lists.pools().empty() && !has_waiting_lists(definition()))
    return;
  auto pools = head_.cancellation ? std::vector<stock_pool>{} : pools_of(*head_.placed);
  for (auto& pool : pools)
    pool.available = available_in(at, pool.id);
  head_.lists.define(std::move(pools));
  board_changed_ = true;
}

std::uint32_t event::available_in(const moment& at, const list_id& pool) {
  if (!pool.area) {
    head_.seats_counted_in = at.index;
    return free_seats_in(at, pool.category);
  }
  auto counts = head_.stock.find(pool.area);
  const auto& stopped = head_.found.stopped;
  bool is_on_sale = counts != head_.stock.end() && !std::binary_search(stopped.begin(), stopped.end(), pool.area);
  return is_on_sale ? counts->second.available : 0;
}

void event::count_for_lists(const moment& at, block_number changed) {
  auto& lists = head_.lists;
  if (lists.pools().empty())
    return;
  if (changed && head_.placed->blocks[changed.value - 1].area)
    return lists.set_available({changed}, available_in(at, {changed}));
  for (const auto& pool : lists.pools()) { // those of seats come first
    if (changed && pool.id.area)
      break;
    lists.set_available(pool.id, available_in(at, pool.id));
  }
}

void event::recount_listed_seats(const moment& at) {
  if (head_.seats_counted_in == 0 || head_.seats_counted_in == at.index)
    return;
  count_for_lists(at, {});
  head_.seats_counted_in = 0; // no hold of this entry has claimed a seat yet
}

stock_counts event::public_stock() const {
  auto counts = stock_;
  if (!head_.lists.was_used())
    return counts;
  auto take = [](std::uint32_t& from, std::uint64_t amount) {
    auto taken = static_cast<std::uint32_t>(std::min<std::uint64_t>(from, amount));
    from -= taken;
    return amount - taken;
  };
  auto attempted = take(counts.available, head_.lists.reserved());
  take(counts.held, attempted + head_.lists.offered_quantity());
  return counts;
}

bool event::is_category_reserved(std::uint32_t category, const route_hold& t) const {
  const auto* pool = head_.lists.pool({{}, category});
  return pool != nullptr && pool->next && t.wish.purpose != hold_purpose::offer &&
         !is_planted(planted::public_jumps_list);
}

std::optional<refusal> event::why_reserved(const moment& at, const route_hold& t,
                                           const std::vector<priced_part>& taken) {
  if (auto why = why_not_exchange(at, t.wish, taken))
    return why;
  // The leader's session has counted the member's items when the visit began, and would not hear of more.
  if (auto party = t.wish.growth() > 0 ? room_.together().ticket_of(t.user) : ticket_number{};
      party && t.wish.purpose != hold_purpose::hold && room_.book().state_of(party) == ticket_state::active)
    return refusal{errc::in_a_party, "somebody is buying for this user's party; try again after that visit", {}};
  if (!head_.lists.was_used() || t.wish.purpose == hold_purpose::offer || is_planted(planted::public_jumps_list))
    return std::nullopt;
  if (is_box_office(t.wish) && (phase(at.now.wall) == event_phase::closed || !head_.found.stopped.empty()))
    return std::nullopt; // no offers are made, so the stock would stay reserved
  if (std::exchange(granted_in_, at.index) != at.index)
    granted_.clear();
  auto wanted = net_parts(taken, t.wish.gives);
  for (const auto& part : wanted) {
    for (const auto& seat : part.seats)
      if (is_category_reserved(seat.category, t))
        return reserved_for_list();
    const auto* pool = part.area ? head_.lists.pool({part.block}) : nullptr;
    if (pool == nullptr || !head_.lists.is_awaited(*pool))
      continue;
    if (pool->next)
      return reserved_for_list();
    // The area may have more than the event has heard of: a hold that expires in this very entry, for example.
    if (granted_[part.block] + std::uint64_t{part.quantity} > pool->available)
      return refusal{errc::seat_not_available, {}, {}};
  }
  for (const auto& part : wanted)
    if (part.area)
      granted_[part.block] += part.quantity;
  return std::nullopt;
}

// ---- joining and leaving --------------------------------------------------------------------------------------------

void event::on(const moment& at, const list_user& t, effects& out) {
  const auto& c = t.command;
  auto& lists = head_.lists;
  auto say = [&](reply body) { out.push_back(answer{std::move(body)}); };
  if (!is_valid_wish(c.wish))
    return say(refusal{errc::bad_value, "an entry needs an area or a category, and a quantity from 1 to 100", {}});
  auto list = list_named(*head_.placed, c.wish);
  for (auto number : lists.entries_of(t.user)) {
    const auto& known = *lists.find(number);
    if (known.hold != c.hold && (known.list != list || !is_live(known.state)))
      continue;
    if (known.wish != c.wish)
      return say(
          refusal{errc::already_listed, "you are on this list with other choices; leave it, and join again", {}});
    return say(waiting_list_reply{{lists.listed(number)}, known.hold == c.hold});
  }
  if (auto why = why_not_list(at, t, list))
    return say(std::move(*why));
  const auto& made = lists.add({{}, t.user, *list, c.wish, c.hold, at.now.wall});
  note_entry(moved_record(made), out);
  say(waiting_list_reply{{lists.listed(made.number)}, true});
  if (at.now.level >= screening_level)
    out.emplace_back(tell{entity_ref::of_session(number_, t.user), watch_buyer{}});
}

std::optional<refusal> event::why_not_list(const moment& at, const list_user& t,
                                           const std::optional<list_id>& list) const {
  const auto& wish = t.command.wish;
  const auto& d = definition();
  auto entry = room_.book().find(t.user);
  if (!entry)
    return refusal{errc::ticket_unknown, "join the queue first", {}};
  bool has_visit = room_.book().state_of(entry) == ticket_state::active;
  if (auto why = why_needs_visit(at); why && (why->why != errc::not_admitted || !has_visit))
    return why;
  if (!list || !head_.lists.exists(*list))
    return refusal{errc::no_waiting_list, "the event has no waiting list for this area or category", {}};
  if (!wish.ticket_type.empty() && find_by_id(d.ticket_types, wish.ticket_type) == nullptr)
    return refusal{errc::ticket_type_unknown, "the event has no such ticket type", {}};
  if (wish.quantity > d.limit_per_user)
    return refusal{errc::limit_per_user, "at most " + std::to_string(d.limit_per_user) + " per user", {}};
  if (const auto* area = find_by_id(d.areas, wish.area);
      area != nullptr && area->limit_per_user != 0 && wish.quantity > area->limit_per_user)
    return refusal{
        errc::limit_per_user, "at most " + std::to_string(area->limit_per_user) + " of this area per user", {}};
  if (t.cannot_give)
    return refusal{t.cannot_give->code, t.cannot_give->detail, {}};
  if (head_.lists.is_on_sale(*list, wish.quantity))
    return refusal{errc::still_available, "enough is available; hold it instead", {}};
  if (!head_.lists.has_room_for(t.user))
    return refusal{errc::waiting_list_full,
                   "a person can be on " + std::to_string(waiting_lists::entries_per_user) +
                       " lists, and an event can have " + std::to_string(waiting_lists::entries_max) + " entries",
                   {}};
  return std::nullopt;
}

void event::on(const moment&, const leave_waiting_list& c, effects& out) {
  auto refuse = [&](errc why, const char* detail) { out.push_back(answer{refusal{why, detail, {}}}); };
  const auto* entry = head_.lists.find(c.entry);
  bool is_by_operator = c.user.empty();
  if (entry == nullptr || (!is_by_operator && entry->user != c.user))
    return refuse(errc::not_found, "there is no such entry on a waiting list");
  if (head_.lists.is_attempted(c.entry))
    return refuse(errc::action_not_allowed, "the entry's turn has come at this very moment; read it again");
  auto by = clipped(c.by, reason_max);
  if (entry->state == waiting_state::offered) {
    offer_ended ending{c.entry, is_by_operator ? waiting_state::removed : waiting_state::declined, std::move(by)};
    out.push_back(
        tell{entity_ref::of_session(number_, entry->user), withdraw_offer{entry->offer(), std::move(ending)}});
    return;
  }
  if (entry->state == waiting_state::waiting)
    end_entry(c.entry, is_by_operator ? waiting_state::removed : waiting_state::left, std::move(by), out);
  out.push_back(answer{done{}});
}

void event::end_entry(entry_number number, waiting_state state, std::string by, effects& out) {
  auto moved = moved_record(head_.lists.end(number, state));
  moved.by = std::move(by);
  note_entry(std::move(moved), out);
}

void event::note_entry(waiting_entry_moved moved, effects& out) {
  out.push_back(fact{std::move(moved)});
  board_changed_ = true;
}

waiting_list_reply event::list_entries(const entry_time& now, const ask_waiting_list& q) const {
  auto reply = head_.lists.ask(q);
  if (phase(now.wall) == event_phase::closed) // they keep their positions in case the sale opens again
    for (auto& listed : reply.entries)
      if (std::exchange(listed.position, 0) != 0)
        listed.entry.state = waiting_state::closed;
  return reply;
}

// ---- offers ---------------------------------------------------------------------------------------------------------

bool event::may_offer(wall_time now) const {
  return may_pass(now) || phase(now) == event_phase::sold_out;
}

std::optional<log_time> event::lists_due(const entry_time& now) const {
  if (!head_.lists.was_used())
    return std::nullopt;
  if (head_.seats_counted_in != 0 && head_.lists.waiting() > 0)
    return now.log;
  auto due = head_.lists.due(may_offer(now.wall));
  return due ? std::optional{std::max(*due, now.log)} : std::nullopt;
}

void event::continue_lists(const moment& at, effects& out) {
  auto& lists = head_.lists;
  if (!lists.was_used() || lists.has_attempts())
    return;
  bool offers = may_offer(at.now.wall);
  if (auto due = lists.due(offers); !due || at.now.log < *due)
    return;
  for (auto number : lists.close_orphans(at.now.log))
    note_entry(moved_record(*lists.find(number)), out);
  if (!offers)
    return;
  const auto& d = definition();
  auto taken = lists.step(at.now.log, screen_at(at));
  for (auto number : taken.skipped)
    note_entry(moved_record(*lists.find(number)), out);
  for (const auto& [number, pool] : taken.attempts) {
    const auto& entry = *lists.find(number);
    out.push_back(
        tell{entity_ref::of_session(number_, entry.user),
             try_offer{number, entry.offer(), entry.wish, pool.area, at.now.log + std::chrono::seconds{d.offer_seconds},
                       std::chrono::seconds{d.payment_window_seconds}}});
  }
}

void event::on(const moment&, const offer_settled& t, effects& out) {
  auto moved = moved_record(head_.lists.settle(t));
  moved.parts = t.parts;
  moved.expires = t.expires;
  note_entry(std::move(moved), out);
}

void event::on(const moment&, const offer_ended& t, effects& out) {
  if (!t.has_waited) { // otherwise its stock would count as held by the public, and a sold-out event would admit people
    out.push_back(tell{entity_ref::of_event(number_), offer_ended{t.entry, t.state, t.by, true}});
    return;
  }
  const auto& list = head_.lists.find(t.entry)->list;
  bool is_closed = t.state == waiting_state::expired && !head_.lists.exists(list);
  end_entry(t.entry, is_closed ? waiting_state::closed : t.state, t.by, out);
}

void event::on(const moment& at, const reconsider_user& t, effects&) {
  head_.lists.reconsider(t.user, screen_at(at));
}

void event::on(const moment& at, const buyer_standing& t, effects& out) {
  auto& lists = head_.lists;
  for (auto number : lists.entries_of(t.user))
    if (const auto& e = *lists.find(number);
        e.state == waiting_state::waiting && !lists.is_attempted(number) && has_booked_limit(definition(), e, t))
      end_entry(number, waiting_state::left, {}, out);
  lists.set_standing(t, screen_at(at));
}

waiting_lists::screen event::screen_at(const moment& at) {
  return
      [this, at](const waiting_entry& e, const list_id& pool, const buyer_standing& buyer) -> std::optional<refusal> {
        auto request = request_for_turn(e.wish, pool.area, buyer);
        if (const auto* code = std::get_if<errc>(&request))
          return *code == errc::ok ? std::nullopt : std::optional{refusal{*code, {}, {}}};
        router_.prepare(head_.placed, at.index);
        std::vector<priced_part> priced;
        auto why = price_hold(at, std::get<route_hold>(request), priced);
        if (why && is_about_stock(why->why))
          return std::nullopt;
        return why ? why : why_reserved(at, std::get<route_hold>(request), priced);
      };
}

} // namespace sluice::domain
