// Wall clocks that are wrong by minutes to years, in either direction, and are corrected later.
#pragma once

#include "sim/scene.hpp"

namespace sluice::simulation {

/// Owned by one run.
class clock_faults {
public:
  explicit clock_faults(scene& run) : run_{run}, dice_{mix(run.options.seed) ^ 0xC10CF} {}

  void begin();
  /// Every clock shows the right time again.
  void end();

private:
  void strike();

  scene& run_;
  chance dice_;
  std::uint64_t strikes_ = 0; // only the last one ends by itself
};

} // namespace sluice::simulation
