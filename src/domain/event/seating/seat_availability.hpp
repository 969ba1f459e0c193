// Which single seats of an event are free, for best available and for waiting lists.
#pragma once

#include "domain/event/event_context.hpp"
#include "domain/event/sale_guard.hpp"
#include "domain/event/seating/seat_tracker.hpp"

#include <utility>
#include <vector>

namespace sluice::domain {

/// Keeps what the seat blocks report, once they are asked to. Queries know only the blocks that have reported, and may
/// refresh the tracker's cache.
class seat_availability {
public:
  struct stored {
    bool is_tracking = false;
    seat_bitmaps free;
  };

  seat_availability() = default;

  explicit seat_availability(stored state) : state_{std::move(state)} {}

  const stored& state() const { return state_; }

  bool is_tracking() const { return state_.is_tracking; }

  /// Asks the seat blocks to report, which takes two supersteps. False: they do already, or there are none.
  bool start_tracking(event_context& ctx);
  /// Whether every seat block has reported.
  bool is_complete(const placed_event& placed) const;

  void update(const event_context& ctx, const sale_guard& guard, block_number block,
              const std::vector<seat_change>& changes);
  /// A hold is about to take these seats, so nobody else is given them in this entry.
  void claim(const event_context& ctx, const sale_guard& guard, const std::vector<seat_ref>& seats);

  seat_choice find(const event_context& ctx, const sale_guard& guard, const seat_request& request);
  bool is_free(const event_context& ctx, const sale_guard& guard, seat_ref seat);
  /// Standard seats that `find` could choose.
  std::uint32_t free_in(const event_context& ctx, const sale_guard& guard, std::uint32_t category);

private:
  seat_tracker::source source(const event_context& ctx, const sale_guard& guard) const {
    return {ctx.placement(), state_.free, guard.stopped(), ctx.entry(), ctx.now().level};
  }

  stored state_;
  seat_tracker tracker_;
};

} // namespace sluice::domain
