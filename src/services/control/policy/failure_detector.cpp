#include "services/control/policy/failure_detector.hpp"

#include "services/control/policy/connectivity.hpp"

#include <utility>

namespace sluice::control {

namespace {

/// Of the members that are not known to be dead, and not drained for maintenance.
bool hears_majority(const domain::catalogue_update& catalogue, const std::set<node_id>& running) {
  int balance = 0;
  for (const auto& n : catalogue.nodes)
    if (n.has_data() && running.contains(n.id))
      ++balance;
    else if (n.has_data() && n.state == domain::node_state::active && n.liveness != domain::liveness::dead)
      --balance;
  return balance > 0;
}

bool has_all_replicas(const cluster_view& view, node_id node) {
  auto leaders = leader_reports(view);
  for (std::uint32_t p = 0; p < leaders.size(); ++p)
    if (wanted_members(*view.catalogue, {p}).voters.contains(node) &&
        (leaders[p].replica == nullptr || !leaders[p].replica->members.voters.contains(node)))
      return false;
  return true;
}

domain::liveness liveness_of(const cluster_view& view, const domain::node_entry& n, bool is_running,
                             host_time::duration lasted) {
  using domain::liveness;
  const std::chrono::seconds repair_after{view.catalogue->repair_after_seconds};
  if (!is_running) // an only replica cannot be rebuilt
    return repair_after.count() > 0 && lasted >= repair_after && view.catalogue->replication > 1 &&
                   n.state == domain::node_state::active
               ? liveness::dead
               : n.liveness;
  if (n.liveness == liveness::dead)
    return lasted >= failure_detector::returned_after ? liveness::returning : liveness::dead;
  return n.liveness == liveness::returning && !has_all_replicas(view, n.id) ? liveness::returning : liveness::alive;
}

} // namespace

void failure_detector::step(const observation& seen, actions& out) {
  const auto& view = seen.cluster;
  auto running = running_nodes(view);
  bool is_judge = hears_majority(*view.catalogue, running);
  bool leads_catalogue = !seen.replicas.empty() && seen.replicas.front().leading;
  auto before = std::exchange(members_, {});
  auto elapsed = seen.now - std::exchange(stepped_at_, seen.now);
  for (const auto& n : view.catalogue->nodes) {
    if (!n.has_data())
      continue;
    auto& now = members_[n.id] = {running.contains(n.id), {}};
    if (auto last = before.find(n.id); last != before.end() && last->second.is_running == now.is_running)
      now.lasted = last->second.lasted + (is_judge || now.is_running ? elapsed : host_time::duration{});
    if (auto is = liveness_of(view, n, now.is_running, now.lasted); leads_catalogue && is != n.liveness)
      out.emplace_back(propose_liveness{n.id, is});
  }
}

} // namespace sluice::control
