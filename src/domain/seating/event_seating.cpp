// The event's hooks for best available and for seats kept off sale.
#include "base/core/planted.hpp"
#include "domain/event/event.hpp"
#include "domain/seating/off_sale.hpp"

#include <algorithm>
#include <utility>

namespace sluice::domain {

namespace {

seat_tracker::source tracked_by(const event_head& head, const moment& at) {
  return {head.placed, head.free_seats, head.found.stopped, at.index};
}

bool is_seat_block(const placed_block& block) {
  return !block.area;
}

} // namespace

bool event::seats_ready(const moment& at, effects& out) {
  const auto& blocks = head_.placed->blocks;
  auto seat_blocks = static_cast<std::size_t>(std::count_if(blocks.begin(), blocks.end(), is_seat_block));
  if (seat_blocks > 0 && !head_.tracks_seats)
    start_tracking(at, out);
  return head_.free_seats.size() == seat_blocks;
}

void event::start_tracking(const moment& at, effects& out) {
  head_.tracks_seats = true;
  for (const auto& block : head_.placed->blocks)
    if (is_seat_block(block))
      out.push_back(tell{entity_ref::of_seat_block(number_, block.number), track_seats{}});
  tell_sale_terms(at, out);
}

void event::note_seats(const moment& at, block_number block, const std::vector<seat_change>& changes) {
  auto& free = head_.free_seats[block];
  for (const auto& change : changes)
    free.set(change.seat, change.is_free);
  seats_.note(tracked_by(head_, at), block, changes);
}

seat_choice event::find_seats(const moment& at, const seat_request& request) {
  auto choice = seats_.finder(tracked_by(head_, at)).find(request);
  const auto& stopped = head_.found.stopped;
  if (choice.why == errc::not_enough_seats && std::any_of(stopped.begin(), stopped.end(), [this](block_number b) {
        return is_seat_block(head_.placed->blocks[b.value - 1]);
      }))
    choice.why = errc::sale_stopped;
  return choice;
}

void event::claim_seats(const moment& at, const std::vector<seat_ref>& seats) {
  if (head_.tracks_seats && !is_planted(planted::best_ignores_claims))
    seats_.claim(tracked_by(head_, at), seats);
}

bool event::is_seat_free(const moment& at, seat_ref seat) {
  return seats_.is_free(tracked_by(head_, at), seat);
}

std::uint32_t event::free_seats_in(const moment& at, std::uint32_t category) {
  return seats_.finder(tracked_by(head_, at)).free_in(category);
}

void event::note_seating(const moment& at, const placed_event* before, const std::string& by, effects& out) {
  if (at.now.level < seating_level)
    return;
  for (auto& record : off_sale_changes(before, *head_.placed, by))
    out.push_back(fact{std::move(record)});
  const auto& categories = definition().categories;
  if (std::any_of(categories.begin(), categories.end(), [](const auto& c) { return c.waiting_list; }))
    seats_ready(at, out);
}

void event::on(const moment& at, const set_off_sale& c, effects& out) {
  auto seats = seats_named_by(*head_.placed, c);
  if (!seats) {
    out.push_back(answer{refusal{seats.why().code, seats.why().detail, {}}});
    return;
  }
  auto changed = std::make_shared<placed_event>(*head_.placed);
  std::size_t count = 0;
  for (auto seat : *seats)
    if (std::exchange(changed->blocks[seat.block.value - 1].seats[seat.seat].off_sale, c.off_sale) != c.off_sale)
      ++count;
  if (count > 0) {
    ++changed->revision;
    auto before = std::exchange(head_.placed, std::move(changed));
    tell_blocks(at, before.get(), out);
    const auto& a = definition().admission;
    auto detail = std::to_string(count) + (count == 1 ? " seat" : " seats") + (c.group.empty() ? "" : " of " + c.group);
    out.push_back(fact{event_changed{c.off_sale ? "withhold" : "release", a.users_per_minute, a.max_active_users, c.by,
                                     std::move(detail)}});
    note_seating(at, before.get(), c.by, out);
    out.push_back(publish{event_placed{head_.placed}});
    placed_changed_ = true;
  }
  out.push_back(answer{event_reply{number_, head_.placed->revision, count > 0}});
}

} // namespace sluice::domain
