// Which partitions must reject joins because their nodes are short of memory or disk space.
#pragma once

#include "services/control/policy/observation.hpp"

#include <optional>
#include <vector>

namespace sluice::control {

/// For each partition, whether it is full. Empty without a report of its leader, which alone knows all its replicas.
std::vector<std::optional<bool>> full_partitions(const cluster_view& view);

} // namespace sluice::control
