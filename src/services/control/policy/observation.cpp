#include "services/control/policy/observation.hpp"

#include "cluster/placement.hpp"

namespace sluice::control {

bool is_connected(const cluster_view& view, node_id node) {
  auto known = view.nodes.find(node);
  return node == view.self || (known != view.nodes.end() && known->second.connected);
}

const node_report* fresh_report(const cluster_view& view, node_id node) {
  auto known = view.nodes.find(node);
  if (known == view.nodes.end() || !known->second.report || known->second.report_age >= report_lifetime)
    return nullptr;
  return &*known->second.report;
}

const node_health* fresh_health(const cluster_view& view, node_id node) {
  const auto* report = fresh_report(view, node);
  return report != nullptr ? &report->health : nullptr;
}

bool is_responsive(const cluster_view& view, node_id node) {
  auto known = view.nodes.find(node);
  bool has_reported = known != view.nodes.end() && known->second.report;
  return is_connected(view, node) && (!has_reported || fresh_report(view, node) != nullptr);
}

std::vector<node_id> active_members(const domain::catalogue_update& catalogue) {
  std::vector<node_id> members;
  for (const auto& n : catalogue.nodes)
    if (n.is_active_member())
      members.push_back(n.id);
  return members;
}

raft::membership wanted_members(const domain::catalogue_update& catalogue, partition_id partition) {
  std::vector<placement_candidate> candidates;
  for (const auto& n : catalogue.nodes)
    if (n.is_active_member())
      candidates.push_back({n.id, n.zone, n.liveness == domain::liveness::dead});
  return target_of(partition, std::move(candidates), catalogue.replication);
}

std::vector<leader_report> leader_reports(const cluster_view& view) {
  std::vector<leader_report> leaders(view.leaders.size());
  for (const auto& [node, known] : view.nodes) {
    const auto* report = fresh_report(view, node);
    if (report == nullptr)
      continue;
    for (const auto& r : report->replicas) {
      if (!r.leading || r.partition.value >= leaders.size())
        continue;
      auto& best = leaders[r.partition.value];
      if (best.replica == nullptr || r.term > best.replica->term)
        best = {node, &r};
    }
  }
  return leaders;
}

bool has_replica(const raft::membership& members, node_id node) {
  return members.voters.contains(node) || members.learners.contains(node);
}

} // namespace sluice::control
