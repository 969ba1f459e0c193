// Measures for how long each replica has had entries to apply without applying one.
#pragma once

#include "platform/diagnosis/observation.hpp"

#include <map>
#include <utility>

namespace sluice::diagnosis {

class progress_watch {
public:
  /// `elapsed` is the time since the previous step. Only partitions with a leader count.
  void step(const cluster_observation& seen, milliseconds elapsed);
  /// Sets `stalled_for` of the replicas that have not moved since the last step.
  void annotate(cluster_observation& seen) const;

private:
  struct stall {
    std::uint64_t applied = 0;
    milliseconds duration{0};
  };

  using replica_key = std::pair<std::uint32_t, node_number>;

  const stall* find(const partition_observation& p, const replica_observation& r) const;

  std::map<replica_key, stall> stalls_;
};

} // namespace sluice::diagnosis
