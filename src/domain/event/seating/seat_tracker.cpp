#include "domain/event/seating/seat_tracker.hpp"

#include <algorithm>
#include <utility>

namespace sluice::domain {

void seat_bitmap::set(seat_index seat, bool is_free) {
  bits.resize(std::max<std::size_t>(bits.size(), seat / 8 + 1));
  auto bit = 1u << seat % 8;
  bits[seat / 8] = static_cast<std::uint8_t>(is_free ? bits[seat / 8] | bit : bits[seat / 8] & ~bit);
}

void seat_tracker::note(const source& from, block_number block, const std::vector<seat_change>& changes) {
  catch_up(from);
  for (const auto& change : changes)
    refresh(from, {block, change.seat});
}

void seat_tracker::claim(const source& from, const std::vector<seat_ref>& seats) {
  catch_up(from);
  for (auto seat : seats) {
    claims_.insert(seat);
    refresh(from, seat);
  }
}

bool seat_tracker::is_free(const source& from, seat_ref seat) {
  catch_up(from);
  return is_unclaimed(from, seat);
}

seat_finder& seat_tracker::finder(const source& from) {
  catch_up(from);
  if (!finder_) {
    finder_.emplace(lay_out(*from.placed, from.level));
    level_ = from.level;
    placed_ = from.placed;
    stopped_ = from.stopped;
    for (const auto& block : from.placed->blocks)
      for (seat_index s = 0; s < block.seats.size(); ++s)
        refresh(from, {block.number, s});
  }
  return *finder_;
}

void seat_tracker::catch_up(const source& from) {
  if (finder_ && (placed_.lock() != from.placed || stopped_ != from.stopped || level_ != from.level))
    finder_.reset();
  if (std::exchange(entry_, from.entry) != from.entry)
    for (auto seat : std::exchange(claims_, {}))
      refresh(from, seat);
}

bool seat_tracker::is_unclaimed(const source& from, seat_ref seat) const {
  auto block = from.free.find(seat.block);
  if (block == from.free.end() || !block->second.has(seat.seat) || claims_.contains(seat))
    return false;
  // A block learns one superstep later than the event that a seat is off sale.
  return from.placed->blocks[seat.block.value - 1].seats[seat.seat].on_sale();
}

void seat_tracker::refresh(const source& from, seat_ref seat) {
  if (finder_)
    finder_->set_free(seat,
                      is_unclaimed(from, seat) && !std::binary_search(stopped_.begin(), stopped_.end(), seat.block));
}

} // namespace sluice::domain
