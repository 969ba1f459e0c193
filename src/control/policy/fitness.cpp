#include "control/policy/fitness.hpp"

#include "control/policy/connectivity.hpp"

#include <algorithm>

namespace sluice::control {

namespace {

fault_counts faults_of(const cluster_view& view, node_id node, const std::set<node_id>& running) {
  fault_counts counts{};
  auto add = [&counts](fault kind, bool is_present) { counts[static_cast<std::size_t>(kind)] += is_present ? 1 : 0; };
  const auto* report = fresh_report(view, node);
  if (report == nullptr)
    return counts;
  add(fault::provider_away, report->provider_away);
  add(fault::disk_full, report->disk_full);
  if (report->health) {
    add(fault::payments_suspended, report->health->payments_suspended);
    add(fault::wrong_clock, report->health->is_clock_wrong);
    add(fault::other_settings, report->health->settings_differ);
  }
  for (auto other : running)
    add(fault::broken_links, !are_linked(view, node, other));
  for (const auto& n : view.catalogue->nodes)
    add(fault::draining, n.id == node && n.state != domain::node_state::active);
  return counts;
}

std::optional<fault_counts> fewest_faults(const fitness& all) {
  std::optional<fault_counts> fewest;
  for (const auto& [node, faults] : all.candidates)
    if (!fewest || faults < *fewest)
      fewest = faults;
  return fewest;
}

} // namespace

std::string_view describe(fault kind) {
  switch (kind) {
  case fault::payments_suspended:
    return "has a payment provider that the majority of members does not confirm";
  case fault::wrong_clock:
    return "has a clock that disagrees with the majority's";
  case fault::provider_away:
    return "cannot reach the payment provider";
  case fault::disk_full:
    return "has a nearly full disk";
  case fault::broken_links:
    return "has no connection to or from a running node";
  case fault::other_settings:
    return "has settings that differ from the majority's";
  case fault::draining:
    break;
  }
  return "is draining";
}

std::optional<fault> deciding_fault(const fault_counts& worse, const fault_counts& better) {
  if (worse <= better)
    return std::nullopt;
  return static_cast<fault>(std::mismatch(worse.begin(), worse.end(), better.begin()).first - worse.begin());
}

fitness assess(const cluster_view& view) {
  auto running = running_nodes(view);
  fitness all;
  all.own = faults_of(view, view.self, running);
  // The connection must work in both directions, or transfers to the node would fail again and again.
  for (auto node : active_members(*view.catalogue))
    if (is_linked(view, node))
      all.candidates[node] = node == view.self ? all.own : faults_of(view, node, running);
  return all;
}

std::vector<node_id> eligible_leaders(const cluster_view& view) {
  auto all = assess(view);
  auto fewest = fewest_faults(all);
  std::vector<node_id> nodes;
  for (const auto& [node, faults] : all.candidates)
    if (faults == *fewest)
      nodes.push_back(node);
  return nodes;
}

std::vector<fault> why_unfit(const cluster_view& view, node_id node) {
  auto faults = faults_of(view, node, running_nodes(view));
  auto fewest = fewest_faults(assess(view));
  std::vector<fault> reasons;
  if (fewest && *fewest < faults)
    for (std::size_t kind = 0; kind < fault_count; ++kind)
      if (faults[kind] > (*fewest)[kind])
        reasons.push_back(static_cast<fault>(kind));
  return reasons;
}

std::optional<fault> why_not_transfer(const cluster_view& view, node_id from, node_id to) {
  if (fresh_report(view, from) == nullptr)
    return std::nullopt;
  return deciding_fault(faults_of(view, to, {}), faults_of(view, from, {}));
}

bool is_provider_away_here_only(const cluster_view& view) {
  const auto* own = fresh_report(view, view.self);
  return own != nullptr && own->provider_away && std::any_of(view.nodes.begin(), view.nodes.end(), [&](const auto& n) {
           const auto* health = fresh_health(view, n.first);
           return health != nullptr && health->provider_answers;
         });
}

} // namespace sluice::control
