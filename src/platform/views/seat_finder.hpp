// Finds a seat by its id.
#pragma once

#include "domain/model/publications.hpp"

#include <bit>
#include <functional>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

namespace sluice::views {

/// A hash table with linear probing, in one allocation: a node for each seat would take four times the memory, and
/// leave the heap fragmented when the plan is released. Immutable.
class seat_finder {
public:
  using position = std::pair<block_number, seat_index>;

  /// `placed` must outlive it. Retired seats are not found.
  explicit seat_finder(const domain::placed_event& placed) : placed_{placed} {
    std::size_t seats = 0;
    for (const auto& block : placed.blocks)
      seats += block.seats.size();
    slots_.resize(std::bit_ceil(2 * seats + 1));
    for (const auto& block : placed.blocks)
      for (seat_index s = 0; s < block.seats.size(); ++s)
        if (auto& slot = slots_[slot_for(block.seats[s].id)]; !block.seats[s].retired && !slot.first)
          slot = {block.number, s};
  }

  std::optional<position> find(std::string_view id) const {
    const auto& slot = slots_[slot_for(id)];
    return slot.first ? std::optional{slot} : std::nullopt;
  }

private:
  /// The slot that has this id, or the empty one where it belongs.
  std::size_t slot_for(std::string_view id) const {
    auto mask = slots_.size() - 1;
    auto at = std::hash<std::string_view>{}(id)&mask;
    while (slots_[at].first && placed_.blocks[slots_[at].first.value - 1].seats[slots_[at].second].id != id)
      at = (at + 1) & mask;
    return at;
  }

  const domain::placed_event& placed_;
  std::vector<position> slots_; // block 0: empty
};

} // namespace sluice::views
