// Periodic timers that fall due together, so that an idle thread wakes up once for all of them.
#pragma once

#include <chrono>

namespace sluice::actors {

/// `now + delay`. If the delay is a multiple of a round unit, the time is rounded to the nearest multiple of that unit.
inline std::chrono::steady_clock::time_point aligned_due(std::chrono::steady_clock::time_point now,
                                                         std::chrono::milliseconds delay) {
  using namespace std::chrono_literals;
  for (auto unit : {1000ms, 500ms, 250ms, 100ms})
    if (delay >= unit && delay % unit == 0ms)
      return std::chrono::steady_clock::time_point{(now + delay + unit / 2).time_since_epoch() / unit * unit};
  return now + delay;
}

} // namespace sluice::actors
