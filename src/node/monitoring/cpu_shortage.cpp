#include "node/monitoring/cpu_shortage.hpp"

#include <ctime>
#include <fstream>
#include <string>
#include <utility>

namespace sluice::node {

std::chrono::microseconds cpu_used() {
  timespec used{};
  clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &used);
  return std::chrono::seconds{used.tv_sec} + std::chrono::microseconds{used.tv_nsec / 1'000};
}

bool cpu_shortage::measure() {
  auto used = cpu_used();
  auto now = std::chrono::steady_clock::now();
  return machine_.is_high_while(3 * (used - std::exchange(used_, used)) > now - std::exchange(at_, now));
}

bool machine_load::is_high_while(bool matters) {
  if (!matters) {
    all_ticks_ = 0;
    return false;
  }

  std::ifstream stat{"/proc/stat"};
  std::string name;
  stat >> name;
  std::uint64_t all = 0;
  std::uint64_t idle = 0;
  // user, nice, system, idle, iowait, irq, softirq, steal
  for (std::uint64_t column = 0, ticks = 0; column < 8 && stat >> ticks; ++column) {
    all += ticks;
    idle += column == 3 || column == 4 ? ticks : 0;
  }
  auto all_before = std::exchange(all_ticks_, all);
  auto idle_before = std::exchange(idle_ticks_, idle);
  return all != 0 && (all_before == 0 || 4 * (idle - idle_before) < all - all_before);
}

} // namespace sluice::node
