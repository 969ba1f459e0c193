// Decides when this node restarts to use the cluster's new settings. The nodes take turns without a coordinator.
#pragma once

#include "services/control/policy/observation.hpp"

#include <set>

namespace sluice::control {

class restart_planner {
public:
  /// Between one node's return and the next restart, so that its replicas catch up and a proxy uses it again.
  static constexpr milliseconds pause{4'000};

  /// Call it about once a second. Members go first, in the order of their ids. No node restarts if that costs a partition
  /// its majority, while another has not come back from its restart, or if one has rejected the settings.
  bool is_due(const cluster_view& view, host_time now);

private:
  bool is_turn(const cluster_view& view, const node_report& own) const;

  std::set<node_id> awaited_; // the nodes that have run since the settings arrived
  host_time blocked_at_{};
};

} // namespace sluice::control
