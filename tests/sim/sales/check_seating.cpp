#include "sim/sales/check_seating.hpp"

#include <utility>

namespace sluice::simulation {

using domain::seat_kind;

namespace {

/// The seats between two aisles or row ends.
std::vector<std::vector<const domain::seat_definition*>> segments_of(const domain::event_definition& d) {
  std::vector<std::vector<const domain::seat_definition*>> segments;
  for (const auto& block : d.sections.front().blocks)
    for (const auto& row : block.rows) {
      segments.emplace_back();
      for (const auto& seat : row.seats) {
        segments.back().push_back(&seat);
        if (seat.aisle_after)
          segments.emplace_back();
      }
    }
  return segments;
}

bool fits_wish(const naive_rules& rules, const domain::best_wish& wish, const items& chosen) {
  std::set<std::string> ids;
  std::multiset<std::string> types;
  for (const auto& i : chosen) {
    if (i.area || (wish.max_price && i.price > *wish.max_price))
      return false;
    ids.insert(rules.id_of(i));
    types.insert(i.type);
  }
  for (const auto& type : wish.types)
    if (!type.empty() && types.extract(type).empty())
      return false;
  std::uint32_t found = 0, wheelchair = 0, pieces = 0;
  for (const auto& segment : segments_of(rules.definition())) {
    bool follows = false;
    for (const auto* seat : segment) {
      bool is_chosen = ids.contains(seat->id);
      pieces += !std::exchange(follows, is_chosen) && is_chosen ? 1 : 0;
      if (!is_chosen)
        continue;
      ++found;
      wheelchair += seat->kind == seat_kind::wheelchair ? 1 : 0;
      if ((seat->kind == seat_kind::companion && wish.wheelchair == 0) ||
          (!wish.category.empty() && rules.definition().categories[seat->category].id != wish.category))
        return false;
    }
  }
  return chosen.size() == wish.quantity && found == wish.quantity && wheelchair == wish.wheelchair &&
         (pieces == 1 || wish.allow_split);
}

/// Whether the record of a forced file says that the seat stays with its owner, and names no other seat of that id.
bool is_only_kept(const std::string& detail, const std::string& id) {
  auto first = detail.substr(0, detail.find(';')) + ",";
  return first.find(" " + id + ",") != std::string::npos && detail.find(" " + id + " in ") == std::string::npos;
}

} // namespace

// ---- off sale ------------------------------------------------------------------------------------------------------

/// A file changes only the seats whose listing it changes, and those that a forced file had left with their owners.
void seating_checker::follow_definition(hall& h, const domain::event_definition& d,
                                        const domain::placed_event* before) {
  auto was_placed = [&h, before](const std::string& id) {
    if (is_only_kept(h.conflicts, id)) // `before` lacks an earlier file of this entry
      return false;
    return before == nullptr || std::ranges::any_of(before->blocks, [&id](const auto& block) {
             const auto* seat = with_id(block.seats, id);
             return seat != nullptr && !seat->retired;
           });
  };
  std::set<std::string> listed, off_sale;
  for (const auto& segment : segments_of(d))
    for (const auto* seat : segment) {
      bool is_listed = seat->off_sale != 0;
      if (is_listed)
        listed.insert(seat->id);
      if (is_listed == h.listed.contains(seat->id) && was_placed(seat->id) ? h.off_sale.contains(seat->id) : is_listed)
        off_sale.insert(seat->id);
    }
  h.listed = std::move(listed);
  h.off_sale = std::move(off_sale);
  std::erase_if(h.always_off, [&h](const auto& id) { return !h.off_sale.contains(id); });
}

void seating_checker::on(const entry_stamp&, event_number event, const domain::event_changed& f) {
  auto& h = halls_[event];
  if (const auto* d = lines_.definition(event); d != nullptr && f.what == "defined") {
    follow_definition(h, *d, model_.placed(event));
    h.conflicts = f.detail;
  } else if (f.what == "release" || f.what == "withhold") {
    h.command = f.what == "withhold";
  }
}

void seating_checker::on(const entry_stamp& at, event_number event, const domain::off_sale_changed& f) {
  auto& h = halls_[event];
  auto command = std::exchange(h.command, std::nullopt);
  run_.counts[deed::seats_released] += command && !f.off_sale ? 1 : 0;
  for (const auto& id : f.seats) {
    bool is_due = command
                      ? *command == f.off_sale &&
                            (asked_.set_off_sale(event, f.off_sale, id) || (f.off_sale && asked_.wrote_off(event)) ||
                             (h.listed.contains(id) && asked_.set_off_sale(event, f.off_sale, {})))
                      : h.off_sale.contains(id) == f.off_sale;
    if (!is_due)
      return fail_at(run_, "seating", at, event,
                     "seat " + id + (f.off_sale ? " is withheld" : " is released") + ", which nobody asked for");
    if (f.off_sale) {
      h.off_sale.insert(id);
    } else {
      h.off_sale.erase(id);
      h.always_off.erase(id);
    }
  }
}

void seating_checker::end_entry(const entry_stamp& at, event_number event, const std::vector<acquisition>& acquired) {
  auto& h = halls_[event];
  for (const auto& a : acquired)
    for (const auto& rules : model_.rules(at, event))
      for (const auto& i : beyond(a.took, a.gave))
        if (!i.area && !a.may_be_off_sale && h.always_off.contains(rules.id_of(i)))
          return fail_at(run_, "seating", at, event, a.user + " got seat " + rules.id_of(i) + ", which is off sale");
  h.always_off = h.off_sale;
  h.conflicts.clear();
}

void seating_checker::compare(event_number event, const domain::event_head_view& head) {
  const auto& h = halls_[event];
  for (const auto& block : head.placement.placed->blocks)
    for (seat_index s = 0; s < block.seats.size(); ++s) {
      const auto& seat = block.seats[s];
      auto complain = [&](const char* what) {
        run_.fail("seating", "event " + std::to_string(event.value) + ": seat " + seat.id + what);
      };
      if (!seat.retired && seat.off_sale != h.off_sale.contains(seat.id))
        return complain(seat.off_sale ? " is off sale, and should not be" : " is on sale, and should not be");
      auto bitmap = head.seats.free.find(block.number);
      bool is_free = seat.on_sale() && !stock_.is_taken(event, block.number, s);
      if (head.seats.is_tracking && (bitmap == head.seats.free.end() || bitmap->second.has(s) != is_free))
        return complain(is_free ? " is free, but not in the event's bitmap"
                                : " is not free, but in the event's bitmap");
    }
}

// ---- best available ------------------------------------------------------------------------------------------------

bool seating_checker::is_valid_choice(const entry_stamp& at, event_number event, const domain::best_wish& wish,
                                      const items& chosen) const {
  return std::ranges::any_of(model_.rules(at, event),
                             [&](const auto& rules) { return fits_wish(rules, wish, chosen); });
}

std::vector<items> seating_checker::free_runs(event_number event) const {
  const auto* placed = model_.placed(event);
  const auto* d = lines_.definition(event);
  if (placed == nullptr || d == nullptr)
    return {};
  std::map<std::string_view, item> free;
  for (const auto& block : placed->blocks)
    for (seat_index s = 0; s < block.seats.size() && !stock_.is_stopped(event, block.number); ++s)
      if (const auto& seat = block.seats[s]; seat.on_sale() && !stock_.is_taken(event, block.number, s))
        free.emplace(seat.id, item{block.number, false, s, {}, 0, seat.category});
  std::vector<items> runs;
  for (const auto& segment : segments_of(*d)) {
    runs.emplace_back();
    for (const auto* seat : segment)
      if (auto found = free.find(seat->id); found != free.end() && seat->kind == seat_kind::standard)
        runs.back().push_back(found->second);
      else
        runs.emplace_back();
  }
  return runs;
}

void seating_checker::answered(const entry_stamp& at, const entity_ref& to, const domain::request_hold& m,
                               const domain::refusal& r) {
  if (!m.best || !m.parts.empty() || model_.is_redefined(at, to.event))
    return;
  if (r.why == errc::seat_not_available)
    fail_at(run_, "seating", at, to.event, "the best seats for " + to.user + " were somebody else's");
  else if ((r.why == errc::no_adjacent_seats || r.why == errc::not_enough_seats) && model_.is_quiet(at, to.event))
    check_none_found(at, to, *m.best, r.why);
}

/// Looks only for seats of one category, under a wish that leaves no doubt about their price.
void seating_checker::check_none_found(const entry_stamp& at, const entity_ref& to, const domain::best_wish& wish,
                                       errc why) {
  auto all = model_.rules(at, to.event);
  if (all.empty() || wish.wheelchair > 0 || wish.max_price || !wish.types.empty())
    return;
  const auto& rules = all.front();
  auto has = model_.items_of_user(to.event, to.user);
  auto groups = model_.least_groups(to.event, to.user);
  std::map<std::uint32_t, items> by_category;
  for (const auto& run : free_runs(to.event)) {
    for (const auto& seat : run) {
      if (!wish.allow_split && (&seat == run.data() || (&seat - 1)->category != seat.category))
        by_category.clear();
      auto& found = by_category[seat.category];
      found = merged(found, {seat});
      const auto& category = *rules.category_for_sale(seat);
      auto types = rules.types_for(category, groups);
      bool is_limited =
          !types.empty() && std::ranges::all_of(types, [](const auto* t) { return t->quota.has_value(); });
      if (found.size() == wish.quantity && !is_limited && (wish.category.empty() || wish.category == category.id) &&
          rules.broken(merged(has, found), found, {}, groups, known_groups::at_least).empty())
        return fail_at(run_, "seating", at, to.event,
                       to.user + " is refused with " + std::string{code_of(why)} + ", although seat " +
                           rules.id_of(seat) + " and others fit");
    }
  }
}

} // namespace sluice::simulation
