// Admission by stock: how many more people the free seats can serve, after those who are already admitted.
#include "base/core/planted.hpp"
#include "domain/event/event.hpp"

#include <algorithm>
#include <utility>

namespace sluice::domain {

bool event::admits_by_stock() const {
  const auto& a = definition().admission;
  return a.admit_by_stock && a.mode != admission_mode::off && definition().sells();
}

std::uint32_t event::seats_per_buyer() const {
  constexpr std::uint64_t at_first = 2;
  constexpr std::uint64_t enough = 5; // purchases, before their average counts
  auto average = head_.purchases < enough ? at_first : (head_.purchased + head_.purchases / 2) / head_.purchases;
  return static_cast<std::uint32_t>(std::clamp<std::uint64_t>(average, 1, definition().limit_per_user));
}

std::uint32_t event::room_in_stock(const entry_time& now) const {
  if (!admits_by_stock())
    return waiting_room::everybody;
  if (head_.stock.size() != head_.placed->blocks.size())
    return 0; // new blocks report within this entry
  std::uint64_t each = seats_per_buyer();
  auto seekers = now.level >= queue_rules_level ? room_.seekers() : room_.active() - room_.holders();
  auto reserved = is_planted(planted::oversees_stock) ? 0 : seekers * each;
  auto available = public_stock().available;
  if (available <= reserved)
    return 0;
  return static_cast<std::uint32_t>((available - reserved + each - 1) / each);
}

std::uint32_t event::servable(const entry_time& now) const {
  auto room = room_in_stock(now);
  if (room == waiting_room::everybody)
    return 0;
  return 1 + (now.level >= queue_rules_level ? room_.tickets_for(room) : room);
}

void event::note_unasked(const moment& at, ticket_number t) {
  if (at.now.level >= queue_rules_level && admits_by_stock())
    unasked_.push_back(t);
}

void event::recount_seekers(const moment& at, effects& out) {
  bool counts = at.now.level >= queue_rules_level && admits_by_stock();
  if (std::exchange(head_.counts_seekers, counts) || !counts)
    return;
  unasked_.clear();
  for (const auto& [ticket, v] : room_.visits()) {
    stock_moved_ = at.index; // the answers come later in this entry
    if (v.claimed)
      open_session(ticket, v, {}, out);
    else
      unasked_.push_back(ticket);
  }
  for (auto t : unasked_)
    room_.note_served(t, 0);
}

void event::ask_admitted(effects& out) {
  auto tickets = std::exchange(unasked_, {});
  if (stock_.held + stock_.confirmed == 0 || is_planted(planted::reserves_for_sated))
    return; // nobody has a seat
  for (auto t : tickets) {
    out.push_back(tell{entity_ref::of_session(number_, std::string{room_.book().user_of(t)}), check_served{t}});
    for (const auto& member : room_.together().members_of(t))
      out.push_back(tell{entity_ref::of_session(number_, member), check_served{t}});
  }
}

void event::on(const moment&, const holding_changed& t, effects&) {
  room_.note_holding(t.ticket, t.holds);
}

// Both count as a change of stock, which defers admission to the next entry. Otherwise every admission could cause another,
// and the number of supersteps would depend on the queue.

void event::on(const moment& at, const served_changed& t, effects&) {
  stock_moved_ = at.index;
  room_.note_served(t.ticket, t.served);
}

void event::on(const moment& at, const person_served& t, effects&) {
  stock_moved_ = at.index;
  if (const auto* v = room_.visit_of(t.ticket); v != nullptr && !v->claimed)
    room_.note_served(t.ticket, v->served + 1);
}

} // namespace sluice::domain
