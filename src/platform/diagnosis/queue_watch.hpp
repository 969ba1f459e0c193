// Measures for how long each queue has admitted nobody although people wait.
#pragma once

#include "platform/diagnosis/observation.hpp"

#include <map>
#include <string>
#include <vector>

namespace sluice::diagnosis {

class queue_watch {
public:
  explicit queue_watch(milliseconds limit) : stall_max_{limit} {}

  /// `elapsed` is the time since the previous step. It does not count for a queue whose figures are stale.
  void step(const std::vector<sale_observation>& sales, milliseconds elapsed);
  /// Sets `stalled_for` of the queues that have stood still for too long.
  void annotate(std::vector<sale_observation>& sales) const;

private:
  struct stall {
    std::uint64_t admitted = 0;
    milliseconds duration{0};
  };

  const stall* find(const sale_observation& sale) const;

  milliseconds stall_max_;
  std::map<std::string, stall> stalls_;
};

} // namespace sluice::diagnosis
