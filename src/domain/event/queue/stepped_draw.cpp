#include "domain/event/queue/stepped_draw.hpp"

#include <algorithm>
#include <utility>

namespace sluice::domain {

stepped_draw::stepped_draw(stored state, const ticket_book& book)
    : state_{std::move(state)}, lots_{state_.seed, state_.after, state_.entrants, state_.step / 128 + 1} {
  for (ticket_number t{state_.after.value + 1}; t <= state_.sorted; ++t.value)
    if (auto s = book.state_of(t); s == ticket_state::waiting || s == ticket_state::drawn)
      add(t);
  if (state_.is_committed)
    count_buckets();
}

// ---- sorting --------------------------------------------------------------------------------------------------------

void stepped_draw::add(ticket_number t) {
  lots_.add(t);
  auto bit = t.value - 1;
  waiting_.resize(std::max<std::size_t>(waiting_.size(), bit / 8 + 1));
  waiting_[bit / 8] = static_cast<char>(static_cast<std::uint8_t>(waiting_[bit / 8]) | 1U << bit % 8);
}

void stepped_draw::remove(ticket_number t) {
  auto bit = t.value - 1;
  if (state_.is_committed || bit / 8 >= waiting_.size())
    return;
  lots_.remove(t);
  waiting_[bit / 8] = static_cast<char>(static_cast<std::uint8_t>(waiting_[bit / 8]) & ~(1U << bit % 8));
}

bool stepped_draw::sort(const ticket_book& book) {
  for (auto rows = state_.step; rows > 0 && state_.sorted < book.last(); --rows)
    if (++state_.sorted.value; book.state_of(state_.sorted) == ticket_state::waiting)
      add(state_.sorted);
  return state_.sorted == book.last();
}

// ---- the commit -----------------------------------------------------------------------------------------------------

/// Empty buckets at the end are left out, since a table that was computed again would not have them.
void stepped_draw::count_buckets() {
  auto buckets = lots_.buckets();
  while (buckets > lots_.entrant_buckets() && lots_.size(buckets - 1) == 0)
    --buckets;
  last_before_ = {state_.sorted};
  for (std::size_t bucket = 0; bucket < buckets; ++bucket)
    last_before_.push_back({last_before_.back().value + static_cast<std::uint32_t>(lots_.size(bucket))});
}

std::string stepped_draw::commit(waiting_room& room, log_time now) {
  state_.is_committed = true;
  count_buckets();
  room.book().reserve(last_before_.back().value - state_.sorted.value, now);
  waiting_.resize((state_.sorted.value + 7) / 8);
  return std::exchange(waiting_, {});
}

std::vector<lot_bound> stepped_draw::lot_bounds() const {
  std::vector<lot_bound> bounds;
  for (std::size_t buckets = 0; buckets < lots_.entrant_buckets();) {
    buckets = std::min(buckets + buckets / 5 + 1, lots_.entrant_buckets());
    bounds.push_back({lots_.last_lot_in(buckets - 1), last_before_[buckets]});
  }
  return bounds;
}

// ---- renumbering ----------------------------------------------------------------------------------------------------

/// Latecomers go first, from the back: the serving board counts their positions from there.
bool stepped_draw::renumber(event_context& ctx, const targets& in) {
  auto buckets = last_before_.size() - 1;
  auto late = buckets - lots_.entrant_buckets();
  auto& done = state_.renumbered;
  for (std::uint64_t rows = 0; rows < state_.step && done < buckets; ++done) {
    auto bucket = done < late ? buckets - 1 - done : done - late;
    move_bucket(ctx, in, bucket);
    rows += std::max(last_before_[bucket + 1].value - last_before_[bucket].value, 1U);
  }
  if (done < buckets)
    return false;
  if (last_before_.back() > state_.sorted)
    in.room.serve_after(state_.sorted);
  return true;
}

void stepped_draw::renumber(event_context& ctx, const targets& in, ticket_number t) {
  if (has_replaced(t) && in.room.book().state_of(t) == ticket_state::waiting)
    move_bucket(ctx, in, lots_.bucket_of(t));
}

void stepped_draw::move_bucket(event_context& ctx, const targets& in, std::size_t bucket) {
  auto formers = lots_.take(bucket);
  if (formers.empty() || in.room.book().state_of(formers.front()) == ticket_state::drawn)
    return; // moved before the event was loaded
  auto given = last_before_[bucket];
  std::vector<client_row> clients(formers.size()); // in one loop, the processor overlaps the cache misses
  std::ranges::transform(formers, clients.begin(), [&](ticket_number t) { return in.room.book().client_of(t); });
  for (std::size_t i = 0; i < formers.size(); ++i) {
    ++given.value;
    in.room.renumber(formers[i], given);
    in.clients.move(in.room.book(), formers[i], given, clients[i]);
  }
  ctx.out().emplace_back(publish{tickets_drawn{ctx.number(), std::move(formers), {last_before_[bucket].value + 1}}});
  ctx.mark_board_changed();
}

} // namespace sluice::domain
