// When the wall time of a log may fall. It is monotone, except that a time which is clearly in the future is corrected.
#pragma once

#include "base/core/time/time.hpp"

#include <cstdint>

namespace sluice {

/// The feature level from which a log's wall time can fall.
constexpr std::uint32_t wall_correction_level = 5;

/// How far a logged time may be ahead of a clock and still count as skew between nodes.
constexpr std::chrono::seconds wall_lead_max{10};

constexpr bool is_far_ahead(wall_time logged, wall_time clock) {
  return logged > clock + wall_lead_max;
}

/// Whether an entry at this level, stamped by this clock, discards the `logged` time.
constexpr bool corrects_wall(std::uint32_t level, wall_time logged, wall_time clock) {
  return level >= wall_correction_level && is_far_ahead(logged, clock);
}

} // namespace sluice
