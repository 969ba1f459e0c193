// Decides what a node does when its memory runs short.
#pragma once

#include <cstdint>

namespace sluice::node {

struct memory_pressure {
  bool sleep = false;   // passivate idle entities
  bool crowded = false; // refuse new joins
};

/// `used` and `limit` are in bytes; limit 0 means none. Idle entities are passivated from 80 % on. Joins are refused
/// from 95 % on, until usage is below 90 % again: `was_crowded` is the previous result.
constexpr memory_pressure memory_pressure_of(std::uint64_t used, std::uint64_t limit, bool was_crowded) {
  if (limit == 0)
    return {};
  auto percent = limit / 100;
  return {used >= percent * 80, used >= percent * (was_crowded ? 90 : 95)};
}

} // namespace sluice::node
