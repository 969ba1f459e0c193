// Decides what a node does when its disk fills up: it stops when nothing more can be written, and says so long before.
#pragma once

#include <algorithm>
#include <cstdint>

namespace sluice::node {

/// In bytes; all 0 where the file system does not tell.
struct disk_room {
  std::uint64_t free = 0;
  std::uint64_t used = 0;
};

struct disk_pressure {
  bool low = false;  // tell the operator
  bool full = false; // refuse new joins: what is left is for those who are in line or inside
};

/// `size` and `free` are in bytes. `was_full` is the previous result: joins are taken again once half as much more is free.
constexpr disk_pressure disk_pressure_of(std::uint64_t free, std::uint64_t size, bool was_full) {
  constexpr std::uint64_t mib = 1024 * 1024;
  if (size == 0)
    return {};
  auto reserve = std::min(256 * mib, size / 20);
  return {free < std::min(2048 * mib, size / 10), free < (was_full ? reserve + reserve / 2 : reserve)};
}

} // namespace sluice::node
