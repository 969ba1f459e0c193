#include "node/monitoring/cpu_shortage.hpp"

#include <ctime>
#include <fstream>
#include <string>

namespace sluice::node {

cpu_sample sample_cpu() {
  timespec used{};
  clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &used);
  cpu_sample sample{std::chrono::steady_clock::now(),
                    std::chrono::seconds{used.tv_sec} + std::chrono::microseconds{used.tv_nsec / 1'000}};
  std::ifstream stat{"/proc/stat"};
  std::string name;
  stat >> name;
  // user, nice, system, idle, iowait, irq, softirq, steal
  for (std::uint64_t column = 0, ticks = 0; column < 8 && stat >> ticks; ++column) {
    sample.all_ticks += ticks;
    sample.idle_ticks += column == 3 || column == 4 ? ticks : 0;
  }
  return sample;
}

cpu_shortage cpu_shortage_between(const cpu_sample& before, const cpu_sample& after) {
  bool is_busy = before.all_ticks != 0 && after.all_ticks > before.all_ticks &&
                 4 * (after.idle_ticks - before.idle_ticks) < after.all_ticks - before.all_ticks;
  return {is_busy, is_busy && 3 * (after.used - before.used) > after.at - before.at};
}

} // namespace sluice::node
