// The machine's wall clock, for code outside the state machines.
#pragma once

#include "core/time.hpp"

#include <chrono>

namespace sluice {

inline wall_time wall_now() {
  return std::chrono::time_point_cast<milliseconds>(std::chrono::system_clock::now());
}

} // namespace sluice
