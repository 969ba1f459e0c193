#include "services/control/policy/leader_monitor.hpp"

#include <map>
#include <utility>

namespace sluice::control {

void leader_monitor::step(const observation& seen, const std::set<partition_id>& departed, actions& out) {
  const auto& view = seen.cluster;
  const local_replica none;
  std::map<std::pair<node_id, node_id>, std::vector<partition_id>> takeovers; // by previous and new leader
  partitions_.resize(view.leaders.size(), {{}, seen.now, false});
  for (std::uint32_t p = 0; p < partitions_.size(); ++p) {
    const auto& local = p < seen.replicas.size() ? seen.replicas[p] : none;
    bool is_held = !local.consensus.members.voters.empty() && !departed.contains({p});
    auto leader = is_held ? local.consensus.leader : view.leaders[p];
    log_position at{local.consensus.term, local.applied};
    auto& last = partitions_[p];
    if (leader && is_connected(view, leader)) {
      if (last.is_reported)
        out.emplace_back(report_led_again{{p}, leader, at});
      // Only the new leader reports an orderly transfer; every node reports a failover.
      if (last.leader && last.leader != leader && (leader == view.self || !is_connected(view, last.leader)))
        takeovers[{last.leader, leader}].push_back({p});
      last = {leader, seen.now, false};
    } else if (!last.is_reported && seen.now - last.seen_at > leaderless_max) {
      last.is_reported = true;
      out.emplace_back(report_leaderless{{p}, at});
    }
  }
  for (auto& [nodes, partitions] : takeovers)
    out.emplace_back(
        report_takeover{std::move(partitions), nodes.second, nodes.first, is_connected(view, nodes.first)});
}

} // namespace sluice::control
