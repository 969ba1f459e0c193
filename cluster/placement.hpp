// Which members hold a partition, and which of them leads it. Pure: every node comes to the same result from the same
// catalogue.
#pragma once

#include "base/core/ids.hpp"
#include "cluster/raft/types.hpp"

#include <cstdint>
#include <string_view>
#include <vector>

namespace sluice {

/// A member that may hold replicas.
struct placement_candidate {
  node_id node{};
  std::string_view zone{}; // empty: a zone of its own
  bool is_dead = false;
};

/// The voters a partition should have: the `replication` candidates with the highest weight for it (rendezvous hashing),
/// all of them if there are fewer. A zone gets a second replica only if no other zone can take it, and a dead member gets
/// one only if no other member can. The order of `candidates` does not matter. When a member comes or goes, only its own
/// share moves: each partition changes by one replica at most.
raft::membership target_of(partition_id partition, std::vector<placement_candidate> candidates, unsigned replication);

/// Who should lead each partition (index = partition) so that no node leads many more than another: in partition order
/// the voter with the fewest so far, ties by weight, and then those before make room where that evens out the rest.
/// `may_lead` leaves out nodes that are draining or unreachable; a partition without any voter in it gets node 0, that
/// is: leave it as it is.
std::vector<node_id> preferred_leaders(const std::vector<raft::membership>& members,
                                       const std::vector<node_id>& may_lead);

} // namespace sluice
