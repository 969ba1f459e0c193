#include "sim/sales/check_waiting_lists.hpp"

#include <limits>
#include <utility>

namespace sluice::simulation {

using domain::waiting_state;

namespace {

bool is_standard_seat(const naive_rules& rules, const item& i) {
  for (const auto& block : rules.definition().sections.front().blocks)
    for (const auto& row : block.rows)
      if (const auto* seat = with_id(row.seats, rules.id_of(i)))
        return seat->kind == domain::seat_kind::standard;
  return false;
}

bool makes_offers_in(domain::event_phase phase) {
  using enum domain::event_phase;
  return phase == open || phase == queueing || phase == draining || phase == sold_out;
}

} // namespace

void waiting_list_checker::fail(const entry_stamp& at, event_number event, domain::entry_number number,
                                const std::string& what) {
  fail_at(run_, "waiting_lists", at, event, "entry " + std::to_string(number.value) + " " + what);
}

std::vector<waiting_list_checker::pool> waiting_list_checker::pools(event_number event) const {
  const auto* d = lines_.definition(event);
  const auto* names = model_.placed(event);
  if (d == nullptr || names == nullptr || lines_.cancelled_at(event))
    return {};
  std::vector<pool> all;
  for (const auto& block : names->blocks) {
    const auto* area = block.area ? with_id(d->areas, block.id) : nullptr;
    if (area == nullptr || area->cancelled)
      continue;
    const auto& category = d->categories[area->category];
    auto free = stock_.is_stopped(event, block.number)
                    ? 0
                    : std::min(stock_.available(event, block.number), stock_.room_left(event, block.number));
    if (area->waiting_list || category.waiting_list)
      all.push_back({area->id, category.waiting_list ? category.id : "", items(free, item{block.number, true}),
                     area->waiting_list});
  }
  auto runs = seating_.free_runs(event);
  for (const auto& category : d->categories) {
    if (!category.waiting_list)
      continue;
    auto& seats = all.emplace_back(pool{{}, category.id, {}}).free;
    for (const auto& run : runs)
      std::ranges::copy_if(run, std::back_inserter(seats),
                           [&](const item& i) { return names->categories[i.category] == category.id; });
    std::sort(seats.begin(), seats.end());
  }
  return all;
}

// ---- entries -------------------------------------------------------------------------------------------------------

void waiting_list_checker::on(const entry_stamp& at, event_number event, const domain::waiting_entry_moved& f) {
  auto& l = events_[event];
  if (auto known = l.entries.find(f.entry); known != l.entries.end())
    return move(at, event, known->second, f);
  if (f.entry.value != l.entries.size() + 1 || f.state != waiting_state::waiting ||
      !asked_.listed(event, f.user, f.wish))
    return fail(at, event, f.entry, "is out of order, or nobody asked for it");
  for (const auto& [number, e] : l.entries)
    if (e.user == f.user && domain::is_live(e.state) && e.wish.area == f.wish.area &&
        e.wish.category == f.wish.category)
      return fail(at, event, f.entry, "is the second of " + f.user + " on its list");
  ++run_.counts[deed::listed];
  bool is_crowded = has_crowded_client(at, event, f.user);
  l.entries.emplace(f.entry, entry{f.user, f.wish, f.state, at.index, is_crowded});
  // It may have joined beside free places that are reserved for others.
  l.entries.at(f.entry).was_skipped = std::ranges::any_of(
      lines_.in_force(event, at.index), [](const auto* d) { return domain::has_reserved_places(*d); });
}

bool waiting_list_checker::has_crowded_client(const entry_stamp& at, event_number event,
                                              const std::string& user) const {
  constexpr std::ptrdiff_t household = 3;
  auto listed_from = [&](const domain::client_id& client) {
    return std::ranges::count_if(events_.at(event).entries, [&](const auto& numbered) {
      const auto& e = numbered.second;
      return (domain::is_live(e.state) || e.moved_at == at.index) && client.covers(asked_.client_of(event, e.user));
    });
  };
  auto address = asked_.client_of(event, user);
  auto is_neighbour = [&](const line_checker::ticket& k) {
    return domain::client_id{address.network}.covers(asked_.client_of(event, k.user));
  };
  if (at.level >= domain::share_level) // with so little stock, a share is one order
    return std::ranges::count_if(lines_.tickets(event), is_neighbour) > 1;
  return listed_from(address) >= household || listed_from({address.network}) >= 3 * household;
}

void waiting_list_checker::move(const entry_stamp& at, event_number event, entry& e,
                                const domain::waiting_entry_moved& f) {
  using enum waiting_state;
  if (std::exchange(e.moved_at, at.index) != at.index)
    e.replaced.clear();
  if (f.is_edit && e.state == waiting && f.wish.area == e.wish.area && f.wish.category == e.wish.category &&
      f.wish.quantity == e.wish.quantity && asked_.listed(event, f.user, f.wish)) {
    e.replaced.push_back(std::exchange(e.wish, f.wish));
    return;
  }
  bool is_of_offer = f.state == accepted || f.state == declined || f.state == expired;
  bool may_follow = e.state == waiting ? !is_of_offer : e.state == offered && (is_of_offer || f.state >= removed);
  if (!may_follow || e.user != f.user || e.wish != f.wish)
    return fail(at, event, f.entry, "is " + std::string{word_of(f.state)} + " after " + std::string{word_of(e.state)});
  auto has_limit = [&f](const auto* d) {
    const auto* area = with_id(d->areas, f.wish.area);
    return area != nullptr && area->limit_per_user != 0;
  };
  bool may_have_limit =
      at.level >= domain::screening_level && std::ranges::any_of(lines_.in_force(event, at.index), has_limit);
  if ((f.state == left && !asked_.unlisted(event, f.entry, f.user) && !may_have_limit) ||
      (f.state == removed && !asked_.unlisted(event, f.entry, {}) && !asked_.erased(event, f.user) &&
       !asked_.removed(event, f.user)))
    return fail(at, event, f.entry, "ended, which nobody asked for");
  if (f.state == waiting || f.state == exchanged) {
    events_[event].attempted += e.wish.quantity;
    events_[event].next_step = at.log + domain::waiting_lists::step_interval;
  }
  e.state = f.state;
  if (f.state == waiting) {
    ++run_.counts[deed::offer_skipped];
    e.was_skipped = true;
    events_[event].skipped.emplace_back(f.entry, f.skipped_for);
  } else if (f.state == offered) {
    ++run_.counts[deed::offered];
    e.offer = f.hold;
    auto lasts = f.expires - at.wall;
    if (std::ranges::none_of(lines_.in_force(event, at.index),
                             [lasts](const auto* d) { return lasts == std::chrono::seconds{d->offer_seconds}; }))
      return fail(at, event, f.entry, "has an offer that does not last offerSeconds");
    stock_.offered(*f.hold, at.log + lasts);
  } else if (e.offer && (asked_.unlisted(event, f.entry, f.state == removed ? "" : f.user) ||
                         (f.state == removed && asked_.removed(event, f.user)))) {
    stock_.may_end(*e.offer);
  }
  run_.counts[deed::offer_accepted] += f.state == accepted ? 1 : 0;
}

void waiting_list_checker::check_offer(const entry_stamp& at, event_number event, const entry& e,
                                       const acquisition& a) {
  auto awaited = a.took;
  if (!remove_wanted(awaited, items_in(e.wish.with)))
    return fail(at, event, *a.entry, "did not get what it takes beside the awaited places");
  auto fits = [&](const naive_rules& rules) {
    return std::ranges::all_of(awaited, [&](const item& i) {
      const auto* category = rules.category_for_sale(i);
      bool is_wanted = e.wish.area.empty() ? category != nullptr && category->id == e.wish.category
                                           : i.area && rules.id_of(i) == e.wish.area;
      return (is_wanted || rules.id_of(i).empty()) && (e.wish.ticket_type.empty() || i.type == e.wish.ticket_type);
    });
  };
  auto gave = a.gave;
  bool gives_right = gave.empty() || (remove_wanted(gave, items_in(e.wish.give)) && gave.empty());
  auto all = model_.rules(at, event);
  if (awaited.size() != e.wish.quantity || !gives_right || (!all.empty() && std::ranges::none_of(all, fits)))
    fail(at, event, *a.entry, "got or gave other items than it waits for");
}

void waiting_list_checker::check_order(const entry_stamp& at, event_number event, const pool& p, const acquisition& a) {
  auto& l = events_[event];
  auto rules = model_.rules(at, event).front();
  auto before = p; // with what it had before this acquisition
  std::ranges::copy_if(beyond(a.took, a.gave), std::back_inserter(before.free), [&](const item& i) {
    const auto* category = rules.category_for_sale(i);
    return p.area.empty() ? !i.area && is_standard_seat(rules, i) && category->id == p.category
                          : i.area && rules.id_of(i) == p.area;
  });
  // A move between two areas of a shared capacity takes none of its room.
  auto is_in_room = [&](const item& i) {
    return stock_.room_left(event, i.block) < std::numeric_limits<std::uint32_t>::max();
  };
  if (!before.free.empty() && is_in_room(before.free.back())) {
    auto growth = std::ranges::count_if(a.took, is_in_room) - std::ranges::count_if(a.gave, is_in_room);
    auto room = stock_.room_left(event, before.free.back().block) + std::max<std::ptrdiff_t>(growth, 0);
    before.free.resize(std::min(before.free.size(), static_cast<std::size_t>(room)));
  }
  auto taken = before.free.size() - p.free.size();
  if (taken == 0)
    return;
  auto was_free = std::max(taken, std::min(l.free_before[p.name()], p.free.size() + taken));
  for (const auto& [number, e] : l.entries) {
    if (!e.waits_for(p) || (a.entry && number >= *a.entry) || e.joined_at >= at.index || e.wish.quantity > was_free ||
        e.refused.contains(p.name()))
      continue;
    if (!had_turn(at.level, e, p) || (model_.is_idle(at, event, e.user) && before.free.size() >= e.wish.quantity &&
                                      !may_be_refused(event, e, before)))
      return fail(at, event, number, "has not had its turn, but " + a.user + " got stock of " + p.name());
  }
}

bool waiting_list_checker::had_turn(std::uint32_t level, const entry& e, const pool& p) {
  return e.refused.contains(p.name()) || (level >= domain::screening_level && e.was_skipped);
}

/// Counts only the time in which the event executes entries, so that an outage is not held against it.
void waiting_list_checker::check_delays(const entry_stamp& at, event_number event, const std::vector<pool>& all) {
  constexpr milliseconds gap_max{100};
  constexpr milliseconds delay_max{2'000};
  auto& l = events_[event];
  auto gap = std::min(at.log - std::exchange(l.last_entry, at.log), gap_max);
  for (auto& [number, e] : l.entries) {
    auto before = std::exchange(e.overdue, {});
    for (const auto& p : all)
      if (l.makes_offers && e.waits_for(p) && p.free.size() >= e.wish.quantity && !may_be_refused(event, e, p))
        if ((e.overdue[p.name()] = before[p.name()] + gap) > delay_max)
          return fail(at, event, number, "has waited for two seconds for " + p.name() + ", which it could have");
  }
}

bool waiting_list_checker::may_be_refused(event_number event, const entry& e, const pool& p) const {
  naive_rules rules{*lines_.definition(event), *model_.placed(event)};
  if (e.wish.reservation || !e.wish.with.empty() || model_.was_in_party(event, e.user) ||
      (e.is_crowded && rules.definition().fair_share))
    return true;
  const auto& category = *rules.category_for_sale(p.free.front());
  items took(p.free.begin(), p.free.begin() + e.wish.quantity);
  for (auto& i : took)
    i.type = e.wish.ticket_type;
  auto groups = model_.least_groups(event, e.user);
  std::size_t reserved = 0;
  if (const auto* area = with_id(rules.definition().areas, p.area))
    for (const auto& share : area->reserved)
      if (share.applies_at(events_.at(event).wall) && !is_admissible(share.groups, groups))
        reserved += share.places;
  if (p.free.size() < reserved + e.wish.quantity)
    return true;
  auto types = rules.types_for(category, groups);
  std::erase_if(types, [&e](const auto* t) { return !e.wish.ticket_type.empty() && t->id != e.wish.ticket_type; });
  auto all = merged(model_.items_of_user(event, e.user), took);
  auto has_phase = [&groups](const auto& phase) { return is_admissible(phase.eligible, groups); };
  return all.size() > rules.definition().limit_per_user ||
         (!rules.definition().phases.empty() && std::ranges::none_of(rules.definition().phases, has_phase)) ||
         !rules.lacking(took, rules.without_cancelled(merged(model_.booked_by(event, e.user), took))).empty() ||
         !rules.broken(all, took, {}, groups, known_groups::at_least).empty() ||
         (!types.empty() && std::ranges::all_of(types, [](const auto* t) { return t->quota.has_value(); }));
}

void waiting_list_checker::end_entry(const entry_stamp& at, event_number event,
                                     const std::vector<acquisition>& acquired) {
  auto known = events_.find(event);
  if (known == events_.end())
    return;
  auto& l = known->second;
  l.wall = at.wall;
  if (at.log > l.next_step)
    l.attempted = 0;
  auto all = pools(event);
  bool is_settled = !model_.is_redefined(at, event);
  if (!is_settled)
    l.redefined_at = run_.time.now();
  for (const auto& [number, why] : std::exchange(l.skipped, {})) {
    auto& e = l.entries.at(number);
    bool is_by_rule = why == errc::limit_per_user || why == errc::credits_exceeded || why == errc::time_clash ||
                      why == errc::not_eligible || why == errc::ticket_type_sold_out ||
                      why == errc::reserved_for_group || why == errc::requirement_missing;
    bool is_unfounded = is_by_rule && is_settled && model_.is_idle(at, event, e.user) && acquired.empty();
    bool has_pool = false;
    for (const auto& p : all)
      if (e.waits_for(p)) {
        has_pool = true;
        e.refused.insert(p.name());
        is_unfounded = is_unfounded && (p.free.size() < e.wish.quantity || !may_be_refused(event, e, p));
      }
    if (is_unfounded && has_pool && l.redefined_at < run_.time.now())
      return fail(at, event, number, "is skipped with " + std::string{code_of(why)} + " for no reason");
  }
  for (const auto& a : acquired) {
    if (a.entry)
      check_offer(at, event, l.entries.at(*a.entry), a);
    // No offers can be made while staff and shops repeat what a restore has lost, or in a closed sale.
    bool is_by_staff = a.source == domain::refund_source::admin;
    bool is_resent = a.source == domain::refund_source::shop && awaiting_orders_.contains(event);
    bool is_exempt = stock_.has_stopped_blocks(event) ? is_by_staff || is_resent
                                                      : is_by_staff && !lines_.sale_open(event, at.wall, false);
    for (const auto& p : all)
      if (is_settled && !is_exempt && !a.overrides.waiting_list && !(a.may_be_off_sale && p.area.empty()))
        check_order(at, event, p, a);
  }
  if (at.level >= domain::screening_level && run_.settings.level_6_from == 0)
    check_delays(at, event, all);
  l.free_before.clear();
  for (const auto& p : all) {
    l.free_before[p.name()] = p.free.size();
    for (auto& [number, e] : l.entries)
      if (p.free.size() < e.wish.quantity)
        e.refused.erase(p.name());
  }
  for (const auto& [number, e] : l.entries) {
    auto stage = e.offer ? stock_.stage_of(*e.offer) : std::nullopt;
    if (e.state == waiting_state::offered ? !stage : e.state != waiting_state::accepted && stage)
      return fail(at, event, number, "is " + std::string{word_of(e.state)} + ", which its hold contradicts");
  }
}

// ---- comparisons ---------------------------------------------------------------------------------------------------

void waiting_list_checker::compare(const entry_stamp& at, const domain::board_update& board) {
  if (board.found.awaits_orders)
    awaiting_orders_.insert(board.event);
  else
    awaiting_orders_.erase(board.event);
  std::map<waiting_state, std::uint32_t> counted;
  if (auto known = events_.find(board.event); known != events_.end()) {
    known->second.makes_offers = makes_offers_in(board.phase);
    for (const auto& [number, e] : known->second.entries)
      ++counted[e.state];
  }
  if (board.list_waiting != counted[waiting_state::waiting] || board.list_offered != counted[waiting_state::offered])
    fail_at(run_, "waiting_lists", at, board.event, "the board counts other entries than the feed");
}

void waiting_list_checker::compare(event_number event, const domain::event_head_view& head) {
  if (auto known = events_.find(event); known != events_.end() && !run_.stormy)
    known->second.reserved = head.waitlists.lists.reserved(run_.level());
}

void waiting_list_checker::answered(const entry_stamp& at, const entity_ref& to, const domain::ask_waiting_list&,
                                    const domain::waiting_list_reply& r) {
  for (const auto& listed : r.entries) {
    const auto& shown = listed.entry;
    const auto& entries = events_[to.event].entries;
    auto ahead = std::ranges::count_if(entries, [&told = shown](const auto& known) {
      const auto& e = known.second;
      return known.first <= told.number && e.state == waiting_state::waiting && e.wish.area == told.wish.area &&
             e.wish.category == told.wish.category;
    });
    auto e = entries.find(shown.number);
    if (e == entries.end() || (shown.state != e->second.state && shown.state != waiting_state::closed) ||
        (shown.state == waiting_state::waiting && ahead != listed.position))
      return fail(at, to.event, shown.number, "reads with another state or position than the feed gives it");
  }
}

void waiting_list_checker::answered(const entry_stamp& at, const entity_ref& to, const domain::join_waiting_list& m,
                                    const domain::waiting_list_reply& r) {
  const auto& entries = events_[to.event].entries;
  auto number = r.entries.at(0).entry.number;
  auto had_wish = [&](const entry& e) { // a later request in the same log entry may have edited it
    return e.wish == m.wish || (e.moved_at == at.index && std::ranges::contains(e.replaced, m.wish));
  };
  if (auto e = entries.find(number);
      e == entries.end() || e->second.user != to.user || !(m.edits || had_wish(e->second)))
    fail(at, to.event, number, "is not what " + to.user + " asked for");
}

std::uint64_t waiting_list_checker::offered(event_number event) const {
  std::uint64_t sum = 0;
  if (auto known = events_.find(event); known != events_.end())
    for (const auto& [number, e] : known->second.entries)
      sum += e.state == waiting_state::offered ? e.wish.quantity : 0;
  return sum;
}

std::uint64_t waiting_list_checker::reserved_max(event_number event) const {
  auto known = events_.find(event);
  if (known == events_.end() || known->second.entries.empty())
    return 0;
  auto sum = known->second.attempted;
  for (const auto& p : pools(event))
    sum += p.free.size();
  return sum;
}

bool waiting_list_checker::has_offers() const {
  return std::ranges::any_of(events_, [this](const auto& known) { return offered(known.first) > 0; });
}

void waiting_list_checker::at_the_end(event_number event, domain::event_phase phase) {
  auto known = events_.find(event);
  if (known == events_.end())
    return;
  auto complain = [&](const std::string& what) {
    run_.fail("waiting_lists", "event " + std::to_string(event.value) + ": at the end, " + what);
  };
  bool makes_offers = makes_offers_in(phase);
  if (makes_offers && known->second.reserved > 0)
    return complain("stock is still reserved for a list");
  auto all = pools(event);
  for (const auto& [number, e] : known->second.entries) {
    auto name = "entry " + std::to_string(number.value);
    if (e.state == waiting_state::waiting &&
        std::ranges::none_of(all, [&own = e](const pool& p) { return own.waits_for(p); }))
      return complain(name + " waits on a list that does not exist");
    for (const auto& p : all)
      if (makes_offers && e.waits_for(p) && p.free.size() >= e.wish.quantity &&
          (!had_turn(run_.level(), e, p) || !may_be_refused(event, e, p)))
        return complain(name + " waits for " + p.name() + ", which it could have");
  }
}

} // namespace sluice::simulation
