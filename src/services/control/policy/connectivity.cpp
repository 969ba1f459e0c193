#include "services/control/policy/connectivity.hpp"

#include <algorithm>

namespace sluice::control {

bool is_linked(const cluster_view& view, node_id node) {
  return node == view.self || (is_connected(view, node) && fresh_report(view, node) != nullptr);
}

bool are_linked(const cluster_view& view, node_id a, node_id b) {
  if (a == b)
    return true;
  if (const auto* health = fresh_health(view, a))
    return health->connected.contains(b);
  const auto* health = fresh_health(view, b);
  return health == nullptr || health->connected.contains(a);
}

bool can_vote(const cluster_view& view, node_id node, partition_id partition) {
  return is_linked(view, node) && std::ranges::any_of(fresh_report(view, node)->replicas, [&](const replica_report& r) {
           return r.partition == partition && r.can_vote;
         });
}

std::set<node_id> running_nodes(const cluster_view& view) {
  std::set<node_id> running{view.self};
  for (const auto& n : view.catalogue->nodes) {
    auto reports_link = [&](const auto& other) {
      const auto* health = fresh_health(view, other.first);
      return health != nullptr && health->connected.contains(n.id);
    };
    if (n.state != domain::node_state::removed && std::any_of(view.nodes.begin(), view.nodes.end(), reports_link))
      running.insert(n.id);
  }
  return running;
}

std::vector<raft::membership> agreed_members(const cluster_view& view) {
  auto leaders = leader_reports(view);
  std::vector<raft::membership> members;
  members.reserve(leaders.size());
  for (std::uint32_t p = 0; p < leaders.size(); ++p) {
    // A node that is cut off may get its reports through to some nodes only.
    bool is_known = leaders[p].replica != nullptr && is_linked(view, leaders[p].node);
    members.push_back(is_known ? leaders[p].replica->members : wanted_members(*view.catalogue, {p}));
  }
  return members;
}

std::vector<partition_id> partitions_behind_broken_links(const cluster_view& view) {
  auto hidden = running_nodes(view);
  std::erase_if(hidden, [&](node_id n) { return is_linked(view, n); });
  if (hidden.empty())
    return {};
  auto is_hidden = [&](node_id n) { return hidden.contains(n); };
  auto leaders = leader_reports(view);
  auto members = agreed_members(view);
  std::vector<partition_id> partitions;
  for (std::uint32_t p = 0; p < leaders.size(); ++p) {
    if (leaders[p].replica != nullptr && is_linked(view, leaders[p].node))
      continue;
    const auto& voters = members[p].voters;
    if (is_hidden(leaders[p].node) || is_hidden(view.leaders[p]) ||
        std::any_of(voters.begin(), voters.end(), is_hidden))
      partitions.push_back({p});
  }
  return partitions;
}

} // namespace sluice::control
