// Notices when partitions lose, regain or change their leader.
#pragma once

#include "services/control/policy/actions.hpp"
#include "services/control/policy/observation.hpp"

#include <set>
#include <vector>

namespace sluice::control {

class leader_monitor {
public:
  static constexpr milliseconds leaderless_max{3'000}; // longer than an election should take

  /// Reports once that a partition has had no reachable leader for `leaderless_max`, and once that it has one again.
  /// Covers partitions that only other nodes hold, too: with one replica each, no other node would report them.
  /// `departed`: see replica_placer.
  void step(const observation& seen, const std::set<partition_id>& departed, actions& out);

private:
  struct leadership {
    node_id leader{}; // the last one
    host_time seen_at{};
    bool is_reported = false; // as leaderless
  };

  std::vector<leadership> partitions_;
};

} // namespace sluice::control
