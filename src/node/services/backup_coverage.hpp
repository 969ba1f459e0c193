// The continuous backup of the whole cluster, from the statuses of its nodes.
#pragma once

#include "services/control/cluster_observer.hpp"

#include <string>

namespace sluice::node {

/// JSON; empty if no reachable node has a destination. Each time holds for every partition, through the best of its voters.
std::string describe_continuous_backup(const control::cluster_observer& observer, std::uint32_t partitions);

} // namespace sluice::node
