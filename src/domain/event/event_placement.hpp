// An event's current definition, with the numbers of its blocks and seats, and the ways to change it.
#pragma once

#include "domain/event/event_context.hpp"
#include "domain/event/stock/inventory.hpp"
#include "domain/model/definition/placement.hpp"

#include <memory>
#include <string_view>
#include <utility>
#include <vector>

namespace sluice::domain {

/// A placement is immutable and shared with readers, so every change makes a new one. The event then brings its other
/// components up to date.
class event_placement {
public:
  struct stored {
    std::shared_ptr<const placed_event> placed; // null: not defined yet, or removed
    std::uint64_t index_seed = 0;
  };

  event_placement() = default;

  explicit event_placement(stored state) : state_{std::move(state)} {}

  const stored& state() const { return state_; }

  const std::shared_ptr<const placed_event>& current() const { return state_.placed; }

  /// True once after a change; for the checkpoint.
  bool take_changed() { return std::exchange(is_changed_, false); }

  /// False: the command is refused or changes nothing, and was answered. See `place` for `taken`.
  bool define(event_context& ctx, const define_event& c, const inventory& stock, const taken_stock* taken,
              bool has_sold);
  /// Places the same definition again, so that taken seats stay with their owners. False: nothing changed.
  bool keep_taken(event_number number, const inventory& stock, const taken_stock& taken);
  /// Returns the changes as text for the audit log.
  std::string change_admission(const event_context& ctx, const admission_settings& settings);
  /// The definition must have the area.
  void mark_cancelled(std::string_view area);
  /// Returns how many of the seats changed.
  std::size_t mark_off_sale(const std::vector<wanted_part>& parts, bool off_sale);
  void clear();

private:
  void replace(placed_event next);

  stored state_;
  bool is_changed_ = false;
};

} // namespace sluice::domain
