#include "sim/checkers/check_chairs.hpp"

#include <algorithm>
#include <utility>

namespace sluice::simulation {

using domain::stock_move;

namespace {

std::string printed(const std::string& block, const std::string& row, const std::string& number) {
  return "block " + block + " row " + row + " seat " + number;
}

/// Where a definition has each seat, by id.
std::map<std::string, std::string> places_in(const domain::event_definition& d, bool with_off_sale = true) {
  std::map<std::string, std::string> places;
  for (const auto& section : d.sections)
    for (const auto& block : section.blocks)
      for (const auto& row : block.rows)
        for (const auto& seat : row.seats)
          if (with_off_sale || seat.off_sale == 0)
            places.emplace(seat.id, printed(block.id, row.id, seat.number));
  return places;
}

} // namespace

void chair_checker::fail(const entry_stamp& at, event_number event, const std::string& what) {
  run_.fail("stock", "event " + std::to_string(event.value) + ", " + to_string(at) + ": " + what);
}

void chair_checker::on(const entry_stamp& at, event_number event, const domain::seats_named& f) {
  auto [known, is_new] = events_.try_emplace(event);
  auto& h = known->second;
  if (is_new)
    h.named_from_the_start = lines_.definition(event) == nullptr;
  for (const auto& seat : f.seats) {
    place p{f.block, seat.seat};
    chair named{seat.id, printed(f.id, seat.row, seat.number), seat.row + " " + seat.number};
    auto before = h.chairs.find(p);
    if (before != h.chairs.end()) {
      auto owned = h.owned_ids.find(seat.id);
      bool is_owned = owned != h.owned_ids.end() && owned->second == p;
      if (before->second.id != seat.id || (is_owned && before->second.printed != named.printed))
        return fail(at, event,
                    "seat " + before->second.id + ", sold as " + before->second.printed + ", is called " + seat.id +
                        ", " + named.printed + " from now on");
    }
    h.chairs.insert_or_assign(p, std::move(named));
  }
}

void chair_checker::on(const entry_stamp& at, event_number event, const domain::stock_moved& f) {
  auto known = events_.find(event);
  if (known == events_.end())
    return;
  auto& h = known->second;
  for (auto seat : f.seats) {
    place p{f.block, seat};
    if (f.move == stock_move::released || f.move == stock_move::lapsed || f.move == stock_move::returned)
      leave(h, p);
    if (f.move != stock_move::held || !h.chairs.contains(p))
      continue;
    claim(at, event, h, p);
    h.taken.push_back(p);
    // Definitions and holds of one entry: each of those in force meanwhile may have sold it.
    const auto& c = h.chairs.at(p);
    auto all = lines_.in_force(event, at.index);
    bool is_listed = std::any_of(all.begin(), all.end(), [&](const auto* d) {
      auto places = places_in(*d);
      auto found = places.find(c.id);
      return found != places.end() && found->second == c.printed;
    });
    if (!is_listed)
      return fail(at, event, "seat " + c.id + " was sold as " + c.printed + ", which no definition in force has");
  }
}

/// The new seats were checked when the exchange held them.
void chair_checker::on(const entry_stamp& at, event_number event, const part_replaced& f) {
  auto& h = events_[event];
  for (auto seat : f.before.seats)
    leave(h, {f.block, seat});
  for (auto seat : f.after.seats)
    if (h.chairs.contains({f.block, seat}))
      claim(at, event, h, {f.block, seat});
}

void chair_checker::claim(const entry_stamp& at, event_number event, hall& h, const place& p) {
  const auto& c = h.chairs.at(p);
  if (!h.owned_ids.emplace(c.id, p).second)
    return fail(at, event, "seat " + c.id + " has two owners, in different blocks");
  if (!h.owned_places.emplace(c.stands, p).second)
    fail(at, event, c.printed + " has two owners, under different ids");
}

void chair_checker::leave(hall& h, const place& p) {
  auto known = h.chairs.find(p);
  if (known == h.chairs.end())
    return;
  if (auto id = h.owned_ids.find(known->second.id); id != h.owned_ids.end() && id->second == p)
    h.owned_ids.erase(id);
  if (auto at = h.owned_places.find(known->second.stands); at != h.owned_places.end() && at->second == p)
    h.owned_places.erase(at);
}

/// What was sold in an entry is still for sale at the end of it, whatever definitions the entry had.
void chair_checker::end_entry(const entry_stamp& at, event_number event) {
  auto known = events_.find(event);
  if (known == events_.end())
    return;
  auto& h = known->second;
  auto taken = std::exchange(h.taken, {});
  const auto* d = lines_.definition(event);
  if (taken.empty() || d == nullptr || lines_.defined_at(event) != at.index || lines_.was_forced(event))
    return;
  auto places = places_in(*d);
  for (const auto& p : taken) {
    const auto& c = h.chairs.at(p);
    auto owned = h.owned_ids.find(c.id);
    auto found = places.find(c.id);
    if (owned != h.owned_ids.end() && owned->second == p && (found == places.end() || found->second != c.printed))
      return fail(at, event, "seat " + c.id + " was sold as " + c.printed + ", and taken out in the same entry");
  }
}

bool chair_checker::is_blocked_by(const domain::event_definition& d, event_number event, block_number block,
                                  seat_index seat) const {
  auto known = events_.find(event);
  if (known == events_.end() || !known->second.chairs.contains({block, seat}))
    return false;
  const auto& c = known->second.chairs.at({block, seat});
  return places_in(d, false)[c.id] != c.printed;
}

bool chair_checker::named_from_the_start(event_number event) const {
  auto known = events_.find(event);
  return known != events_.end() && known->second.named_from_the_start;
}

} // namespace sluice::simulation
