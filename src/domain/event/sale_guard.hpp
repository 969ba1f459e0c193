// Acts on the checks that nodes run on an event: the warm-up before its sale, and reconciliation.
#pragma once

#include "domain/event/event_context.hpp"
#include "domain/event/stock/inventory.hpp"

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

namespace sluice::domain {

/// Keeps the last results, stops the blocks that might otherwise sell a seat twice, and freezes the bookings that might
/// otherwise be refunded twice.
class sale_guard {
public:
  struct stored {
    mismatches found;
    warmth warm;
  };

  sale_guard() = default;

  explicit sale_guard(stored state) : state_{std::move(state)} {}

  const stored& state() const { return state_; }

  /// Ascending.
  const std::vector<block_number>& stopped() const { return state_.found.stopped; }

  bool is_stopped(block_number block) const { return std::binary_search(stopped().begin(), stopped().end(), block); }

  /// Whether the shop has yet to send its orders again after a restore.
  const mismatches& found() const { return state_.found; }

  bool awaits_orders() const { return state_.found.awaits_orders; }

  /// The buyer cannot change a frozen booking, and Sluice pays out nothing for it.
  bool is_frozen(const entry_time& now, const reservation_id& id) const;
  bool has_frozen(const entry_time& now) const;

  bool lacks_required_warm_up(const event_definition& d) const {
    return d.warm_up == warm_up_policy::require && !state_.warm.has_passed();
  }

  void record_warm_up(event_context& ctx, const note_warm_up& c);
  /// Replaces the mismatches, and stops or releases blocks accordingly.
  void set_mismatches(event_context& ctx, mismatches found);
  /// Returns the lost sale if the command booked one.
  std::optional<sale_settled> settle(event_context& ctx, const settle_mismatch& c, inventory& stock) const;
  /// Discards the warm-up, and stops the blocks whose seats may have been sold before a restore. `before` may be null.
  void follow_definition(event_context& ctx, const define_event& c, const placed_event* before);

  void describe(board_update& board) const {
    board.found = state_.found;
    board.warm = state_.warm;
  }

private:
  stored state_;
};

} // namespace sluice::domain
