// Moves replicas to the nodes where they belong, and deletes those that are left behind.
#pragma once

#include "services/control/policy/actions.hpp"
#include "services/control/policy/observation.hpp"

#include <map>
#include <optional>
#include <set>

namespace sluice::control {

class replica_placer {
public:
  static constexpr milliseconds interval{500};        // between calls of `place`
  static constexpr milliseconds delete_after{10'000}; // much longer than any status or message takes to arrive
  static constexpr std::size_t repairs_max =
      2; // partitions of the cluster that are copied at a time, while a member is dead or returns

  /// `departed`: the partitions for which the last `store_departure` said that they have left this node.
  explicit replica_placer(std::set<partition_id> departed = {});

  /// Moves the replicas of the partitions that this node leads. Their target depends on the catalogue alone, so all
  /// nodes agree on it without a coordinator, and a node that is merely unreachable keeps its replicas.
  /// A partition's only replica stays on an active member, though: a node that has just joined may still be set up again.
  void place(const observation& seen, actions& out);

  /// The same at an operator's request, which also moves only replicas.
  void spread(const observation& seen, actions& out);

  /// Notices that a partition has moved away from this node, and deletes the replica after `delete_after`. The replica's
  /// own log does not show the move, since the leader just stops sending; the leader's report does. A draining or dead
  /// node keeps its data, because it may become active again.
  void track_departures(const observation& seen, actions& out);

  /// The partitions that have moved away. A replica of one of them is outdated, and `recover_unsafe` must not use it.
  const std::set<partition_id>& departed() const { return departed_; }

private:
  /// The partitions that may begin a copy; all, unless a repair is going on. A partition waits for `report_lifetime` after its
  /// turn has come, since another leader may just have begun a copy, or its report may be missing after an election.
  std::optional<std::set<partition_id>> allowed_copies(const observation& seen);
  void move_replicas(const observation& seen, bool is_requested, actions& out);

  std::map<partition_id, host_time> next_since_; // when each partition's turn to be copied came
  std::set<partition_id> moving_;                // their last target differed from their members
  std::set<partition_id> departed_;
  std::map<partition_id, host_time> waiting_since_; // when the wait for `delete_after` began
};

} // namespace sluice::control
