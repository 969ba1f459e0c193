#include "domain/event/seating/seat_availability.hpp"

#include <algorithm>

namespace sluice::domain {

namespace {

bool is_seat_block(const placed_block& block) {
  return !block.area;
}

} // namespace

bool seat_availability::start_tracking(event_context& ctx) {
  const auto& blocks = ctx.placed().blocks;
  if (state_.is_tracking || std::none_of(blocks.begin(), blocks.end(), is_seat_block))
    return false;
  state_.is_tracking = true;
  for (const auto& block : blocks)
    if (is_seat_block(block))
      ctx.send(entity_ref::of_seat_block(ctx.number(), block.number), track_seats{});
  return true;
}

bool seat_availability::is_complete(const placed_event& placed) const {
  return std::ssize(state_.free) == std::count_if(placed.blocks.begin(), placed.blocks.end(), is_seat_block);
}

void seat_availability::update(const event_context& ctx, const sale_guard& guard, block_number block,
                               const std::vector<seat_change>& changes) {
  auto& free = state_.free[block];
  for (const auto& change : changes)
    free.set(change.seat, change.is_free);
  tracker_.note(source(ctx, guard), block, changes);
}

void seat_availability::claim(const event_context& ctx, const sale_guard& guard, const std::vector<seat_ref>& seats) {
  if (state_.is_tracking)
    tracker_.claim(source(ctx, guard), seats);
}

seat_choice seat_availability::find(const event_context& ctx, const sale_guard& guard, const seat_request& request) {
  auto choice = tracker_.finder(source(ctx, guard)).find(request);
  auto has_seats = [&](block_number b) { return is_seat_block(ctx.placed().blocks[b.value - 1]); };
  if (choice.why == errc::not_enough_seats && std::any_of(guard.stopped().begin(), guard.stopped().end(), has_seats))
    choice.why = errc::sale_stopped;
  return choice;
}

bool seat_availability::is_free(const event_context& ctx, const sale_guard& guard, seat_ref seat) {
  return tracker_.is_free(source(ctx, guard), seat);
}

std::uint32_t seat_availability::free_in(const event_context& ctx, const sale_guard& guard, std::uint32_t category) {
  return tracker_.finder(source(ctx, guard)).free_in(category);
}

} // namespace sluice::domain
