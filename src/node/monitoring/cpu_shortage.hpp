// Whether this process is busy on a machine that has little CPU time to spare.
#pragma once

#include <chrono>
#include <cstdint>

namespace sluice::node {

/// The CPU time of this process so far.
std::chrono::microseconds cpu_used();

/// Not thread-safe.
class cpu_shortage {
public:
  /// Since the last call, the process used over a third of a core, and the machine was idle for under a quarter of the time.
  /// The machine is watched only while the process is busy, so at first that alone decides.
  bool measure();

private:
  std::chrono::steady_clock::time_point at_{};
  std::chrono::microseconds used_{};
  std::uint64_t idle_ticks_ = 0; // of all cores
  std::uint64_t all_ticks_ = 0;  // 0: not watched
};

} // namespace sluice::node
