// No chain of messages within a log entry is longer than an event's removal waits. Only a hold that has to wait for several
// definitions of one entry may take longer, and it must stay below the partition's limit.
#pragma once

#include "scene.hpp"

#include "cluster/partition/types.hpp"

namespace sluice::simulation {

/// Owned by one replica.
class superstep_checker {
public:
  /// For every delivery to an entity. Also notes the longest chain in the run's tally.
  void check(scene& run, const partition::delivery& d);

private:
  log_index several_definitions_at_ = 0;
};

} // namespace sluice::simulation
