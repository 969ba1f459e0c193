// Decides when a node with a damaged store restarts to rebuild it, and when it may delete the old one.
#pragma once

#include "services/control/policy/observation.hpp"

namespace sluice::control {

class rebuild_planner {
public:
  /// Longer than a report takes, so that two damaged nodes have heard of each other.
  static constexpr milliseconds pause{3'000};

  /// Call it about once a second while the store is damaged. Every partition must keep a leader and a majority without this
  /// node, since any of its replicas may lose its vote. Damaged nodes take turns in the order of their ids.
  bool is_due(const cluster_view& view, host_time now);

private:
  std::optional<host_time> possible_since_;
};

/// Whether every partition has a leader, and this node votes in all that it should hold.
bool has_all_votes(const cluster_view& view);

} // namespace sluice::control
