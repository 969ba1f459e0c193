#include "control/policy/leader_balancer.hpp"

#include "cluster/placement.hpp"

#include <algorithm>

namespace sluice::control {

namespace {

bool is_up_to_date_voter(const raft::status& leader, node_id node) {
  return std::any_of(leader.peers.begin(), leader.peers.end(), [&](const raft::status::peer& peer) {
    return peer.node == node && !peer.learner && peer.match + leader_balancer::lag_max >= leader.last_index;
  });
}

/// Each partition's members according to its leader, or its target while it has no leader. The local replicas would not
/// do: each node holds other partitions, so nodes would prefer different leaders and pass partitions back and forth.
std::vector<raft::membership> agreed_members(const cluster_view& view) {
  auto active = active_members(*view.catalogue);
  auto leaders = leader_reports(view);
  std::vector<raft::membership> members;
  members.reserve(leaders.size());
  for (std::uint32_t p = 0; p < leaders.size(); ++p)
    members.push_back(leaders[p].replica != nullptr ? leaders[p].replica->members
                                                    : target_of({p}, active, view.catalogue->replication));
  return members;
}

} // namespace

std::vector<node_id> eligible_leaders(const cluster_view& view) {
  auto nodes = active_members(*view.catalogue);
  // The connection must work in both directions, or transfers to the node would fail again and again.
  std::erase_if(nodes, [&](node_id n) { return !is_connected(view, n) || fresh_report(view, n) == nullptr; });
  // A leader with a full disk rejects joins. If all disks are full, moving leadership does not help.
  auto is_full = [&](node_id n) { return fresh_report(view, n)->disk_full; };
  if (!std::all_of(nodes.begin(), nodes.end(), is_full))
    std::erase_if(nodes, is_full);
  return nodes;
}

void leader_balancer::balance(const observation& seen, round kind, actions& out) {
  auto preferred = preferred_leaders(agreed_members(seen.cluster), eligible_leaders(seen.cluster));
  for (std::uint32_t p = 0; p < std::min(seen.replicas.size(), preferred.size()); ++p) {
    const auto& r = seen.replicas[p];
    if (!r.leading) {
      tenures_.erase({p});
      continue;
    }
    auto& led = tenures_[{p}];
    if (led.term != r.consensus.term)
      led = {r.consensus.term, seen.now};
    auto to = preferred[p];
    if (!to || to == seen.cluster.self || (kind == round::periodic && seen.now - led.since < tenure_min) ||
        !is_up_to_date_voter(r.consensus, to))
      continue;
    out.emplace_back(transfer_leadership{{p}, to, {r.consensus.term, r.applied}});
    if (kind == round::periodic)
      return;
  }
}

std::vector<partition_id> transferable_partitions(const std::vector<local_replica>& replicas) {
  std::vector<partition_id> partitions;
  for (std::uint32_t p = 0; p < replicas.size(); ++p)
    if (replicas[p].leading && replicas[p].consensus.members.voters.size() > 1)
      partitions.push_back({p});
  return partitions;
}

} // namespace sluice::control
