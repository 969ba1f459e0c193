// Whether the machine has little CPU time to spare, and whether this process is busy on it.
#pragma once

#include <chrono>
#include <cstdint>

namespace sluice::node {

struct cpu_sample {
  std::chrono::steady_clock::time_point at;
  std::chrono::microseconds used{}; // by this process so far
  std::uint64_t idle_ticks = 0;     // of all cores
  std::uint64_t all_ticks = 0;      // 0 if /proc/stat is hidden
};

cpu_sample sample_cpu();

struct cpu_shortage {
  bool is_machine_busy = false; // it was idle for under a quarter of the time
  bool affects_process = false; // and this process used over a third of a core
};

cpu_shortage cpu_shortage_between(const cpu_sample& before, const cpu_sample& after);

} // namespace sluice::node
