#include "domain/event/waitlist/event_waitlists.hpp"

#include "domain/event/schedule/sale_schedule.hpp"
#include "domain/model/changes/override_rules.hpp"
#include "domain/model/definition/area_edits.hpp"
#include "domain/model/definition/lookups.hpp"
#include "domain/model/exchange/exchange_rules.hpp"
#include "domain/model/feature_level.hpp"
#include "domain/model/session/reservation.hpp"
#include "domain/model/waitlist/offer_rules.hpp"

#include <algorithm>
#include <set>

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

bool has_valid_items(const waiting_wish& wish) {
  auto is_small = [](const wanted_part& part) { return part.count() <= listed_quantity_max; };
  return wish.reservation.has_value() != wish.give.empty() && std::ranges::all_of(wish.give, is_small) &&
         wish.with.size() <= requirements_max && are_well_formed(wish.with) &&
         std::ranges::all_of(wish.with, &wanted_part::area) && std::ranges::all_of(wish.with, is_small);
}

bool is_valid_wish(const waiting_wish& wish) {
  return wish.area.empty() != wish.category.empty() && wish.quantity > 0 && wish.quantity <= listed_quantity_max &&
         has_valid_items(wish);
}

waiting_entry_moved moved_record(const waiting_entry& e) {
  waiting_entry_moved moved{e.number, e.user, e.state, e.wish, e.skipped_for};
  if (e.expires != wall_time{})
    moved.hold = e.offer();
  return moved;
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

refusal reserved_for_list(const event_context& ctx, const priced_part& part) {
  refusal why{errc::reserved_for_waiting_list, "returned seats and places go to the waiting list first", {}};
  if (part.area && ctx.is_active(correction_level))
    why.rule = broken_rule{.kind = rule_kind::stock, .item = item_ref{part.block}};
  return why;
}

void record_entry(event_context& ctx, waiting_entry_moved moved) {
  ctx.record(std::move(moved));
  ctx.mark_board_changed();
}

void record_end(event_context& ctx, const waiting_entry& entry, std::string by, bool is_cancelled = false,
                std::optional<errc> why = {}) {
  auto moved = moved_record(entry);
  moved.skipped_for = why.value_or(moved.skipped_for);
  moved.by = std::move(by);
  moved.is_event_cancelled = is_cancelled && ctx.is_active(correction_level);
  record_entry(ctx, std::move(moved));
}

bool has_running_share(const event_context& ctx, const inventory& stock, const list_id& pool) {
  return std::ranges::any_of(stock.reserved_in(pool.area),
                             [&ctx](const area_share& share) { return share.applies_at(ctx.now().wall); });
}

bool makes_offers(event_phase phase) {
  return is_admitting(phase) || phase == event_phase::sold_out;
}

} // namespace

// ---- stock ----------------------------------------------------------------------------------------------------------

void event_waitlists::define(event_context& ctx, const stock_sources& from, bool is_cancelled) {
  if (lists().pools().empty() && !has_waiting_lists(ctx.definition()))
    return;
  auto pools = is_cancelled ? std::vector<stock_pool>{} : pools_of(ctx.placed());
  for (auto& pool : pools) {
    pool.available = available_in(ctx, from, pool.id);
    pool.has_shares = has_running_share(ctx, from.stock, pool.id);
    pool.cluster = from.stock.layout().cluster_of(pool.id.area);
  }
  state_.lists.define(std::move(pools));
  find_share_ends(ctx);
  ctx.mark_board_changed();
}

void event_waitlists::follow_terms(const event_context& ctx, const event_definition& before) {
  if (!lists().was_used() || !ctx.is_active(correction_level))
    return;
  id_index blocks{ctx.placed().blocks};
  std::set<block_number> changed;
  for (const auto& edit : area_edits(before, ctx.definition()))
    if (edit.has_new_terms())
      changed.insert(blocks.find(edit.before.id)->number);
  state_.lists.change_terms(changed);
}

void event_waitlists::find_share_ends(const event_context& ctx) {
  auto& last = state_.last_share_end = std::nullopt;
  auto& next = state_.next_share_end = std::nullopt;
  for (const auto& area : ctx.definition().areas)
    for (const auto& share : area.reserved)
      if (!share.applies_at(ctx.now().wall))
        last = std::max(last, share.until);
      else if (share.until && (!next || share.until < next))
        next = share.until;
}

void event_waitlists::follow_shares(const event_context& ctx, const stock_sources& from) {
  auto now = ctx.now().wall;
  bool has_clock_fallen = now < state_.last_share_end;
  if (!has_clock_fallen && (!state_.next_share_end || now < *state_.next_share_end))
    return;
  find_share_ends(ctx);
  count_stock(ctx, from);
  reconsider_skipped(errc::reserved_for_group);
}

std::optional<log_time> event_waitlists::next_share_end(const entry_time& now) const {
  const auto& end = state_.next_share_end;
  return end ? std::optional{now.log + std::max(*end - now.wall, milliseconds{})} : std::nullopt;
}

std::uint32_t event_waitlists::available_in(const event_context& ctx, const stock_sources& from, const list_id& pool) {
  if (!pool.area) {
    state_.seats_counted_in = ctx.entry();
    return from.seats.free_in(ctx, from.guard, pool.category);
  }
  return from.guard.is_stopped(pool.area) ? 0 : from.stock.available_in(pool.area);
}

void event_waitlists::count_stock(const event_context& ctx, const stock_sources& from, block_number changed) {
  if (lists().pools().empty())
    return;
  auto count = [&](const list_id& pool) {
    state_.lists.set_available(pool, available_in(ctx, from, pool), has_running_share(ctx, from.stock, pool));
  };
  if (changed && ctx.placed().blocks[changed.value - 1].area) {
    const auto& layout = from.stock.layout();
    for (auto index : layout.capacities_of(changed))
      for (auto area : layout.capacities()[index].areas)
        count({area});
    return count({changed});
  }
  for (const auto& pool : lists().pools()) { // those of seats come first
    if (changed && pool.id.area)
      break;
    count(pool.id);
  }
}

void event_waitlists::recount_claimed_seats(const event_context& ctx, const stock_sources& from) {
  if (state_.seats_counted_in == 0 || state_.seats_counted_in == ctx.entry())
    return;
  count_stock(ctx, from);
  state_.seats_counted_in = 0; // no hold of this entry has claimed a seat yet
}

stock_counts event_waitlists::public_stock(stock_counts total, std::uint32_t level) const {
  if (!lists().was_used())
    return total;
  auto take = [](std::uint32_t& from, std::uint64_t amount) {
    auto taken = static_cast<std::uint32_t>(std::min<std::uint64_t>(from, amount));
    from -= taken;
    return amount - taken;
  };
  auto attempted = take(total.available, lists().reserved(level));
  take(total.held, attempted + lists().offered_quantity());
  return total;
}

bool event_waitlists::reserves_category(std::uint32_t category, const route_hold& t) const {
  const auto* pool = lists().pool({{}, category});
  return pool != nullptr && pool->next && t.wish.purpose != hold_purpose::offer;
}

bool event_waitlists::restricts(const route_hold& t) const {
  return lists().was_used() && t.wish.purpose != hold_purpose::offer;
}

std::optional<refusal> event_waitlists::claim_public_stock(const event_context& ctx, const inventory& stock,
                                                           const route_hold& t, const std::vector<priced_part>& taken,
                                                           override_set& needed) {
  if (std::exchange(claimed_in_, ctx.entry()) != ctx.entry())
    claimed_.clear();
  const auto& allowed = t.wish.terms.allowed;
  auto wanted = net_parts(taken, t.wish.reusable());
  if (allowed.off_sale)
    wanted = without_off_sale(ctx.placed(), std::move(wanted));
  auto grown = stock.layout().growth(taken, t.wish.reusable());
  for (const auto& part : wanted) {
    bool goes_ahead = std::ranges::any_of(part.seats, [&](const auto& s) { return reserves_category(s.category, t); });
    if (const auto* pool = part.area ? lists().pool({part.block}) : nullptr; pool && lists().is_awaited(*pool)) {
      // The area may have more than the event has heard of: a hold that expires in this very entry, for example.
      bool is_shared = !stock.layout().capacities_of(part.block).empty() && stock.find(part.block) != nullptr;
      bool is_short = claimed_[part.block] + std::uint64_t{part.quantity} >
                      (is_shared ? stock.find(part.block)->available : pool->available);
      if (is_short && !pool->next && !may_exceed_available(ctx.placed(), part.block, allowed))
        return refusal{errc::seat_not_available, {}, {}};
      goes_ahead = pool->next || is_short;
    }
    for (auto index : stock.layout().capacities_of(part.block))
      if (grown.contains(index))
        for (auto area : stock.layout().capacities()[index].areas)
          if (const auto* pool = lists().pool({area}); pool != nullptr && lists().is_awaited(*pool))
            goes_ahead = goes_ahead || pool->next || needed.capacity;
    if (goes_ahead && !allowed.waiting_list)
      return reserved_for_list(ctx, part);
    needed.waiting_list = needed.waiting_list || goes_ahead;
  }
  if (t.wish.terms.is_trial)
    return std::nullopt;
  for (const auto& part : wanted)
    if (part.area)
      claimed_[part.block] += part.quantity;
  return std::nullopt;
}

// ---- entries --------------------------------------------------------------------------------------------------------

bool event_waitlists::enrol(event_context& ctx, const list_user& t, event_phase phase, const ticket_book& book,
                            const inventory& stock, wall_time slowed_until) {
  const auto& c = t.command;
  auto list = list_named(ctx.placed(), c.wish);
  auto answer = earlier_entry(t, list);
  if (!is_valid_wish(c.wish))
    answer = refusal{errc::bad_value, "an entry needs an area or a category, and a quantity from 1 to 100", {}};
  if (auto why = answer ? std::nullopt : why_not_enrol(ctx, t, list, phase, book, stock))
    answer = std::move(*why);
  if (answer) {
    ctx.respond(std::move(*answer));
    return false;
  }
  waiting_entry entry{{}, t.user, *list, c.wish, c.hold, ctx.now().wall};
  entry.slowed_until = slowed_until;
  const auto& made = state_.lists.add(std::move(entry));
  record_entry(ctx, moved_record(made));
  ctx.respond(waiting_list_reply{{lists().listed(made.number)}, true});
  if (ctx.is_active(screening_level))
    ctx.send_to_session(t.user, watch_buyer{});
  return true;
}

std::optional<reply> event_waitlists::earlier_entry(const list_user& t, const std::optional<list_id>& list) const {
  const auto& c = t.command;
  for (auto number : lists().entries_of(t.user)) {
    const auto& known = *lists().find(number);
    if (known.hold != c.hold && (known.list != list || !is_live(known.state)))
      continue;
    if (known.wish != c.wish)
      return refusal{errc::already_listed, "you are on this list with other choices; leave it, and join again", {}};
    return waiting_list_reply{{lists().listed(number)}, known.hold == c.hold};
  }
  return std::nullopt;
}

std::optional<refusal> event_waitlists::why_not_enrol(const event_context& ctx, const list_user& t,
                                                      const std::optional<list_id>& list, event_phase phase,
                                                      const ticket_book& book, const inventory& stock) const {
  const auto& d = ctx.definition();
  const auto& wish = t.command.wish;
  auto entry = book.find(t.user);
  bool has_visit = entry && book.state_of(entry) == ticket_state::active;
  if (auto why = has_visit ? std::nullopt : why_not_their_phase(d, ctx.now().wall, phase, t.groups))
    return why;
  if (!entry)
    return refusal{errc::ticket_unknown, "join the queue first", {}};
  if (auto why = why_needs_visit(d, phase); why && (why->why != errc::not_admitted || !has_visit))
    return why;
  if (!list || !lists().exists(*list))
    return refusal{errc::no_waiting_list, "the event has no waiting list for this area or category", {}};
  if (t.not_eligible)
    return *t.not_eligible;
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
  auto usable = [&](const stock_pool& pool) {
    return usable_places(pool.available, stock.reserved_in(pool.id.area), t.groups, ctx.now().wall);
  };
  if (lists().is_on_sale(*list, wish.quantity, usable))
    return refusal{errc::still_available, "enough is available; hold it instead", {}};
  if (!lists().has_room_for(t.user))
    return refusal{errc::waiting_list_full,
                   "a person can be on " + std::to_string(waiting_lists::entries_per_user) +
                       " lists, and an event can have " + std::to_string(waiting_lists::entries_max) + " entries",
                   {}};
  return std::nullopt;
}

bool event_waitlists::has_related_areas(const event_context& ctx, const stock_layout& layout,
                                        const join_waiting_list& c) const {
  if (c.wish.with.empty())
    return true;
  const auto* edited = c.edits ? lists().find(c.edits) : nullptr;
  auto area = (edited != nullptr ? edited->list : list_named(ctx.placed(), c.wish).value_or(list_id{})).area;
  return layout.cluster_of(area) != 0 && std::ranges::all_of(c.wish.with, [&](const wanted_part& part) {
           return part.block != area && layout.cluster_of(part.block) == layout.cluster_of(area);
         });
}

void event_waitlists::edit(event_context& ctx, const list_user& t, const waiting_lists::screen& screen) {
  const auto& c = t.command;
  const auto* entry = lists().find(c.edits);
  if (entry == nullptr || entry->user != t.user)
    return ctx.refuse(errc::not_found, "there is no such entry on a waiting list");
  if (entry->state != waiting_state::waiting || lists().is_attempted(c.edits))
    return ctx.refuse(errc::preview_outdated, "the entry's turn has come, or it has ended; read it again");
  if (!has_valid_items(c.wish))
    return ctx.refuse(errc::bad_value, "give needs a reservation and items, and with takes only a few areas");
  if (t.cannot_give)
    return ctx.refuse(t.cannot_give->code, t.cannot_give->detail);
  if (t.not_eligible)
    return ctx.respond(*t.not_eligible);
  const auto& known = entry->wish;
  if (known.reservation != c.wish.reservation || known.give != c.wish.give || known.with != c.wish.with) {
    auto moved = moved_record(state_.lists.edit(c.edits, c.wish));
    moved.is_edit = true;
    record_entry(ctx, std::move(moved));
    reconsider(t.user, screen);
  }
  ctx.respond(waiting_list_reply{{lists().listed(c.edits)}, false});
}

void event_waitlists::set_signed_out(const std::string& user, bool is_signed_out, const waiting_lists::screen& screen) {
  if (lists().was_used() && state_.lists.set_signed_out(user, is_signed_out))
    reconsider(user, screen);
}

void event_waitlists::reconsider_linked(const stock_layout& layout, block_number area) {
  if (auto cluster = lists().was_used() ? layout.cluster_of(area) : 0)
    for (auto other : layout.cluster(cluster))
      state_.lists.reconsider_skipped_in({other}, errc::seat_not_available);
}

void event_waitlists::accept_terms(event_context& ctx, const accept_area_terms& c,
                                   const waiting_lists::screen& screen) {
  if (const auto* entry = lists().find(c.entry); entry == nullptr || entry->user != c.user)
    return ctx.refuse(errc::not_found, "there is no such entry on a waiting list");
  if (state_.lists.accept_terms(c.entry))
    reconsider(c.user, screen);
  ctx.respond(done{});
}

void event_waitlists::remove(event_context& ctx, const leave_waiting_list& c) {
  const auto* entry = lists().find(c.entry);
  bool is_by_operator = c.user.empty();
  if (entry == nullptr || (!is_by_operator && entry->user != c.user))
    return ctx.refuse(errc::not_found, "there is no such entry on a waiting list");
  if (lists().is_attempted(c.entry))
    return ctx.refuse(errc::action_not_allowed, "the entry's turn has come at this very moment; read it again");
  if (c.expected && entry->state != c.expected && entry->state <= waiting_state::exchanged)
    return ctx.refuse(errc::preview_outdated,
                      "the entry is " + std::string{word_of(entry->state)} + " by now, so it was not removed");
  auto by = clipped(c.by, reason_max);
  if (entry->state == waiting_state::offered) {
    offer_ended ending{c.entry, is_by_operator ? waiting_state::removed : waiting_state::declined, std::move(by)};
    return ctx.send_to_session(entry->user, withdraw_offer{entry->offer(), std::move(ending)});
  }
  if (entry->state == waiting_state::waiting)
    end_entry(ctx, c.entry, is_by_operator ? waiting_state::removed : waiting_state::left, std::move(by));
  ctx.respond(done{});
}

void event_waitlists::pause(event_context& ctx, const pause_offers& c, const waiting_lists::screen& screen) {
  state_.lists.pause(c.user, c.until);
  reconsider(c.user, screen);
  ctx.respond(done{});
}

void event_waitlists::withdraw(event_context& ctx, const std::string& user, const std::string& by) {
  if (!lists().was_used())
    return;
  for (auto number : std::vector{lists().entries_of(user)})
    if (lists().find(number)->state == waiting_state::waiting && !lists().is_attempted(number))
      end_entry(ctx, number, waiting_state::removed, by);
}

void event_waitlists::end_entry(event_context& ctx, entry_number number, waiting_state state, std::string by) {
  record_end(ctx, state_.lists.end(number, state), std::move(by));
}

waiting_list_reply event_waitlists::entries(const ask_waiting_list& q, event_phase phase) const {
  auto found = lists().ask(q);
  if (phase == event_phase::closed) // they keep their positions in case the sale opens again
    for (auto& listed : found.entries)
      if (std::exchange(listed.position, 0) != 0)
        listed.entry.state = waiting_state::closed;
  return found;
}

void event_waitlists::describe(board_update& board) const {
  if (!lists().was_used())
    return;
  board.list_waiting = lists().waiting();
  board.list_offered = lists().offered();
}

// ---- offers ---------------------------------------------------------------------------------------------------------

std::optional<log_time> event_waitlists::next_deadline(log_time now, event_phase phase) const {
  if (!lists().was_used())
    return std::nullopt;
  if (state_.seats_counted_in != 0 && lists().waiting() > 0)
    return now;
  auto due = lists().due(makes_offers(phase));
  return due ? std::optional{std::max(*due, now)} : std::nullopt;
}

void event_waitlists::advance(event_context& ctx, event_phase phase, const waiting_lists::screen& screen,
                              bool is_cancelled) {
  if (!lists().was_used() || lists().has_attempts())
    return;
  auto now = ctx.now().log;
  if (auto due = lists().due(makes_offers(phase)); !due || now < *due)
    return;
  for (auto number : state_.lists.close_orphans(now))
    record_end(ctx, *lists().find(number), {}, is_cancelled);
  for (auto number : state_.lists.take_notifications()) {
    const auto& e = *lists().find(number);
    bool pauses_exchange = e.state == waiting_state::waiting && e.has_unseen_terms && e.wish.reservation;
    ctx.record(awaited_area_changed{number, e.user, e.list.area, ctx.placed().revision, pauses_exchange});
  }
  if (!makes_offers(phase))
    return;
  const auto& d = ctx.definition();
  auto taken = state_.lists.step(now, screen);
  for (auto number : taken.skipped)
    record_entry(ctx, moved_record(*lists().find(number)));
  for (const auto& [number, pool] : taken.attempts) {
    const auto& entry = *lists().find(number);
    ctx.send_to_session(entry.user, try_offer{number, entry.offer(), entry.effective_wish(), pool.area,
                                              now + std::chrono::seconds{d.offer_seconds},
                                              std::chrono::seconds{d.payment_window_seconds}});
  }
}

void event_waitlists::settle_offer(event_context& ctx, const offer_settled& t) {
  auto moved = moved_record(state_.lists.settle(t));
  moved.parts = t.parts;
  moved.expires = t.expires;
  record_entry(ctx, std::move(moved));
  if (const auto& e = *lists().find(t.entry);
      ctx.definition().fair_share && !e.is_slowed() && e.state != waiting_state::waiting)
    reconsider_skipped(errc::too_many_requests);
}

void event_waitlists::end_offer(event_context& ctx, const offer_ended& t, bool is_cancelled) {
  if (!t.has_waited) // otherwise its stock would count as held by the public, and a sold-out event would admit people
    return ctx.send_to_self(offer_ended{t.entry, t.state, t.by, true, t.why});
  const auto& list = lists().find(t.entry)->list;
  if (t.state == waiting_state::expired && !lists().exists(list))
    return record_end(ctx, state_.lists.end(t.entry, waiting_state::closed), t.by, is_cancelled);
  record_end(ctx, state_.lists.end(t.entry, t.state), t.by, false, t.why);
}

void event_waitlists::set_standing(event_context& ctx, const buyer_standing& t, const waiting_lists::screen& screen) {
  for (auto number : lists().entries_of(t.user))
    if (const auto& e = *lists().find(number);
        e.state == waiting_state::waiting && !lists().is_attempted(number) && has_booked_limit(ctx.definition(), e, t))
      end_entry(ctx, number, waiting_state::left);
  state_.lists.set_standing(t, screen);
}

} // namespace sluice::domain
