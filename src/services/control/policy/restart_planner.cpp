#include "services/control/policy/restart_planner.hpp"

#include "services/control/policy/connectivity.hpp"

#include <algorithm>

namespace sluice::control {

namespace {

/// A partition with one or two voters pauses whenever one of them restarts, so waiting would not help.
bool keeps_majorities(const cluster_view& view) {
  auto all = agreed_members(view);
  for (partition_id p{0}; p.value < all.size(); ++p.value) {
    const auto& voters = all[p.value].voters;
    auto others = std::ranges::count_if(voters, [&](node_id n) { return n != view.self && can_vote(view, n, p); });
    if (voters.contains(view.self) && voters.size() >= 3 && 2 * static_cast<std::size_t>(others) <= voters.size())
      return false;
  }
  return true;
}

/// A node with a new payment provider becomes ready only when most members have that provider.
bool has_started(const node_report& report) {
  return report.serving || report.health.payments_suspended;
}

} // namespace

bool restart_planner::is_turn(const cluster_view& view, const node_report& own) const {
  const auto& nodes = view.catalogue->nodes;
  auto self = std::ranges::find(nodes, view.self, &domain::node_entry::id);
  auto is_no_obstacle = [&](const domain::node_entry& n) {
    if (!awaited_.contains(n.id) || n.state == domain::node_state::removed || n.liveness == domain::liveness::dead)
      return true;
    const auto* report = fresh_report(view, n.id);
    if (!is_linked(view, n.id) || report->settings_revision != own.settings_revision || report->rejects_settings)
      return false;
    return report->awaits_restart ? std::pair{n.role, n.id} >= std::pair{self->role, self->id} : has_started(*report);
  };
  return self != nodes.end() && std::ranges::all_of(nodes, is_no_obstacle) && keeps_majorities(view);
}

bool restart_planner::is_due(const cluster_view& view, host_time now) {
  const auto* own = fresh_report(view, view.self);
  bool is_waiting = own != nullptr && own->awaits_restart;
  if (!is_waiting)
    awaited_.clear();
  awaited_.merge(running_nodes(view));
  if (!is_waiting || blocked_at_ == host_time{} || !is_turn(view, *own))
    blocked_at_ = now;
  return now - blocked_at_ >= pause;
}

} // namespace sluice::control
