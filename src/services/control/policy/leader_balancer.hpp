// Moves leadership away from unfit nodes, and spreads it evenly over the fittest. See fitness.hpp for the ranking.
#pragma once

#include "services/control/policy/actions.hpp"
#include "services/control/policy/fitness.hpp"
#include "services/control/policy/observation.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <vector>

namespace sluice::control {

class leader_balancer {
public:
  static constexpr milliseconds interval{2'000};    // between periodic rounds, and between attempts to hand over
  static constexpr milliseconds tenure_min{10'000}; // a periodic round needs a leader and a ranking at least this old
  static constexpr milliseconds pin_grace{1'000};   // a pin may arrive before the replica reports that it leads
  static constexpr log_index lag_max = 256;         // entries that the new leader may be behind

  /// How long another node must be fitter because of this fault before it is given partitions. It is longer than the
  /// time between two nodes noticing the start or the end of a fault that they share.
  static constexpr milliseconds confirmation_time(fault kind) {
    switch (kind) {
    case fault::provider_away:
      return milliseconds{4'000};
    case fault::disk_full:
    case fault::broken_links:
      return milliseconds{3'000};
    default:
      return milliseconds{1'000};
    }
  }

  enum class round : std::uint8_t {
    periodic, // transfers at most one partition, since each transfer pauses it briefly
    forced,   // an operator asked: transfers all partitions at once, whatever their leader's tenure, and removes pins
  };

  /// Call for every observation. Hands over, all at once, the partitions that have a fitter voter than this node.
  void step(const observation& seen, actions& out);

  /// Transfers partitions that this node leads to their preferred leaders.
  void balance(const observation& seen, round kind, actions& out);

  /// Periodic rounds leave the partition here until this node loses it, or until a forced round.
  void pin(partition_id partition, host_time now) { pins_[partition] = now; }

private:
  struct tenure {
    log_term term = 0;
    host_time since{};
    std::optional<host_time> handed_over_at{};
    host_time sampled_at{};
    log_index applied = 0;         // then
    log_index applied_earlier = 0; // at least an `interval` before that
  };

  struct advantage {
    fault reason{};
    host_time since{};
  };

  /// Updates the members below from the observation.
  void track(const observation& seen);
  /// The fittest of the voters that may take the partition over now.
  std::vector<node_id> fitter_voters(const observation& seen, partition_id partition) const;

  fitness fitness_;
  std::optional<host_time> stable_since_;  // of `fitness_`
  std::map<node_id, advantage> fitter_;    // the candidates that are fitter than this node
  std::map<partition_id, tenure> tenures_; // of the partitions that this node leads
  std::map<partition_id, host_time> pins_; // when each arrived
};

/// The partitions that this node leads and another voter could lead: those to hand over before it stops.
std::vector<partition_id> transferable_partitions(const std::vector<local_replica>& replicas);

/// The fittest other voter of a partition that this node leads. 0: none is fitter than another, so Raft may choose.
node_id successor_of(const cluster_view& view, const std::vector<local_replica>& replicas, partition_id partition);

} // namespace sluice::control
