// Merges the statuses of all nodes into one view of each partition.
#pragma once

#include "services/control/cluster_observer.hpp"

#include <vector>

namespace sluice::control {

struct replica_summary {
  node_id node{};
  const proto::NodeStatus::Replica* status = nullptr;
  bool is_voter = false; // otherwise a learner
  log_index lag = 0;     // committed entries that it has not applied
};

struct partition_summary {
  std::uint32_t id = 0;
  node_id leader{};                                   // if several nodes claim to lead, the one with the newest term
  const proto::NodeStatus::Replica* status = nullptr; // the leader's, or else that of the most advanced replica
  std::vector<node_id> voters{};
  std::vector<replica_summary> replicas{}; // the voters and learners that have reported
};

/// In the order of their ids. The result points into `statuses`.
std::vector<partition_summary> summarise_partitions(const node_statuses& statuses);

} // namespace sluice::control
