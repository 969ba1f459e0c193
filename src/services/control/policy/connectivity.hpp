// Which nodes can talk to each other, according to their reports. A link is a connection in both directions.
#pragma once

#include "services/control/policy/observation.hpp"

#include <set>
#include <vector>

namespace sluice::control {

/// Whether this node is connected to `node` and receives its reports. True for itself.
bool is_linked(const cluster_view& view, node_id node);

/// Whether two nodes have a link. Their own reports decide; if neither has a fresh one that tells, it is assumed.
bool are_linked(const cluster_view& view, node_id a, node_id b);
/// Whether the node is linked, and its replica is neither being refilled nor halted.
bool can_vote(const cluster_view& view, node_id node, partition_id partition);

/// This node, and the members and bridges to which some node reports a link. The others count as down.
std::set<node_id> running_nodes(const cluster_view& view);

/// Each partition's members according to its leader, or its target while it has no leader. The local replicas would not
/// do: each node holds other partitions, so nodes would prefer different leaders and pass partitions back and forth.
std::vector<raft::membership> agreed_members(const cluster_view& view);

/// The partitions that this node cannot serve, though others may: it has no link to a leader, and a node that may be
/// the leader is running. A load balancer should prefer another node while there are any.
std::vector<partition_id> partitions_behind_broken_links(const cluster_view& view);

} // namespace sluice::control
