// Whether the machine has little CPU time to spare, and whether this process is busy on it.
#pragma once

#include <chrono>
#include <cstdint>

namespace sluice::node {

/// The CPU time of this process so far.
std::chrono::microseconds cpu_used();

/// Not thread-safe.
class machine_load {
public:
  /// Whether `matters`, and the machine was idle for under a quarter of the time since the last call. It is watched only while
  /// that matters, so at first `matters` alone decides. False if /proc/stat is hidden.
  bool is_high_while(bool matters);

private:
  std::uint64_t idle_ticks_ = 0; // of all cores
  std::uint64_t all_ticks_ = 0;  // 0: not watched
};

/// Not thread-safe.
class cpu_shortage {
public:
  /// Since the last call, the process used over a third of a core, and the machine's load was high.
  bool measure();

private:
  std::chrono::steady_clock::time_point at_{};
  std::chrono::microseconds used_{};
  machine_load machine_;
};

} // namespace sluice::node
