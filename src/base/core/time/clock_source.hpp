// The source of wall and steady time for code that tests run with a clock of their own.
#pragma once

#include "base/core/time/wall_clock.hpp"

#include <chrono>

namespace sluice {

using steady_time = std::chrono::steady_clock::time_point;

class clock_source {
public:
  virtual ~clock_source() = default;
  virtual wall_time wall() const = 0;
  virtual steady_time steady() const = 0;
};

/// `wall_now` and the machine's steady clock. Thread-safe.
inline const clock_source& machine_clock() {
  struct machine final : clock_source {
    wall_time wall() const override { return wall_now(); }

    steady_time steady() const override { return std::chrono::steady_clock::now(); }
  };

  static const machine clock;
  return clock;
}

} // namespace sluice
