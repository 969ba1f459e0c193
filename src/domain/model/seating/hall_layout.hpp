// Where every seat of an event is. The seat finder and the map of the hall share this layout, so that both agree on which
// seats are neighbours and which are at the front.
#pragma once

#include "domain/model/publications.hpp"
#include "domain/model/seating/seat_request.hpp"

#include <cstdint>
#include <vector>

namespace sluice::domain {

/// Positions are clamped to this, so that squared distances fit in 64 bits.
constexpr std::int32_t hall_extent = 100'000'000;

struct hall_seat {
  seat_ref ref;
  std::int32_t x = 0;
  std::int32_t y = 0;         // grows towards the back
  std::uint32_t category = 0; // by number
  seat_kind kind = seat_kind::standard;
  bool starts_segment = false; // the first seat of its row, or the first after an aisle
};

struct hall_layout {
  std::vector<hall_seat> seats; // in the order of the event file
  plan_point focal_point;
  std::int32_t seat_size = 0;            // the usual distance between neighbours
  std::vector<std::int32_t> shifts = {}; // by section: how far back it was moved, because it lay on top of another
};

/// Rows keep the positions of the event file. Blocks without positions stand side by side, section behind section.
/// A row has the aisles that the file marks; without marks, it has one wherever its positions leave a wide gap.
/// From `places_level` on, the shards of a place count as one block.
hall_layout lay_out(const placed_event& placed, std::uint32_t level = places_level);

} // namespace sluice::domain
