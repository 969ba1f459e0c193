// No chain of messages within a log entry is longer than an event's removal waits.
#pragma once

#include "scene.hpp"

#include "cluster/partition/types.hpp"

namespace sluice::simulation {

/// For every delivery to an entity. Also notes the longest chain in the run's tally.
void check_supersteps(scene& run, const partition::delivery& d);

} // namespace sluice::simulation
