// Spreads the leadership of partitions evenly over the nodes that are fit to lead.
#pragma once

#include "control/policy/actions.hpp"
#include "control/policy/observation.hpp"

#include <cstdint>
#include <map>
#include <vector>

namespace sluice::control {

/// The nodes that should lead partitions. This is the only place where a node's health decides about leadership.
std::vector<node_id> eligible_leaders(const cluster_view& view);

class leader_balancer {
public:
  static constexpr milliseconds interval{2'000};    // between periodic rounds
  static constexpr milliseconds tenure_min{10'000}; // a periodic round leaves a newer leader alone
  static constexpr log_index lag_max = 256;         // entries that the new leader may be behind

  enum class round : std::uint8_t {
    periodic, // transfers at most one partition, since each transfer pauses it briefly
    forced,   // an operator asked: transfers all partitions at once, whatever their leader's tenure
  };

  /// Transfers partitions that this node leads to their preferred leaders.
  void balance(const observation& seen, round kind, actions& out);

private:
  struct tenure {
    log_term term = 0;
    host_time since{};
  };

  std::map<partition_id, tenure> tenures_; // of the partitions that this node leads
};

/// The partitions that this node leads and another voter could lead: those to hand over before it stops.
std::vector<partition_id> transferable_partitions(const std::vector<local_replica>& replicas);

} // namespace sluice::control
