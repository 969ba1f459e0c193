#include "services/control/policy/fitness.hpp"

#include "services/control/policy/connectivity.hpp"

#include <algorithm>

namespace sluice::control {

namespace {

fault_counts faults_of(const cluster_view& view, node_id node, const std::set<node_id>& running) {
  fault_counts counts{};
  auto add = [&counts](fault kind, bool is_present) { counts[static_cast<std::size_t>(kind)] += is_present ? 1 : 0; };
  const auto* report = fresh_report(view, node);
  if (report == nullptr)
    return counts;
  counts[static_cast<std::size_t>(fault::provider_away)] =
      static_cast<std::uint32_t>(failing_accounts(view, node).size());
  add(fault::disk_full, report->disk_full);
  add(fault::unreliable, report->is_damaged || report->is_crashing);
  add(fault::payments_suspended, report->health.payments_suspended);
  add(fault::wrong_clock, report->health.is_clock_wrong);
  add(fault::other_settings, report->health.settings_differ);
  for (auto other : running)
    add(fault::broken_links, !are_linked(view, node, other));
  for (const auto& n : view.catalogue->nodes)
    add(fault::draining, n.id == node && n.state != domain::node_state::active);
  return counts;
}

const account_health* account_on(const node_health& health, const std::string& account) {
  auto found = health.accounts.find(account);
  return found == health.accounts.end() ? nullptr : &found->second;
}

} // namespace

std::string_view describe(fault kind) {
  switch (kind) {
  case fault::payments_suspended:
    return "has a payment provider that the majority of members does not confirm";
  case fault::wrong_clock:
    return "has a clock that disagrees with the majority's";
  case fault::provider_away:
    return "cannot reach the payment provider, or cannot use one of its accounts";
  case fault::disk_full:
    return "has a nearly full disk";
  case fault::unreliable:
    return "has a damaged store, or has crashed repeatedly";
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

std::optional<fault> why_not_transfer(const cluster_view& view, node_id from, node_id to) {
  if (fresh_report(view, from) == nullptr)
    return std::nullopt;
  return deciding_fault(faults_of(view, to, {}), faults_of(view, from, {}));
}

std::set<std::string> failing_accounts(const cluster_view& view, node_id node) {
  std::set<std::string> names;
  const auto* report = fresh_report(view, node);
  if (report != nullptr && report->provider_away)
    names.emplace();
  if (report != nullptr)
    for (const auto& [name, account] : report->health.accounts)
      if (account.fails)
        names.insert(name);
  return names;
}

bool account_works(const cluster_view& view, node_id node, const std::string& account) {
  const auto* health = fresh_health(view, node);
  if (health == nullptr)
    return false;
  const auto* known = account_on(*health, account);
  return known != nullptr ? known->works : account.empty() && health->provider_answers;
}

bool is_account_untried(const cluster_view& view, node_id node, const std::string& account) {
  const auto* health = fresh_health(view, node);
  if (health == nullptr || health->payments_suspended || (!account.empty() && account_on(*health, account) == nullptr))
    return false;
  return !failing_accounts(view, node).contains(account) && !account_works(view, node, account);
}

bool is_provider_away_here_only(const cluster_view& view) {
  const auto* own = fresh_health(view, view.self);
  for (const auto& account : failing_accounts(view, view.self)) {
    const auto* known = own != nullptr ? account_on(*own, account) : nullptr;
    auto is_served = [&](const auto& n) { return n.first != view.self && account_works(view, n.first, account); };
    if ((known != nullptr ? known->takes_cards : account.empty()) &&
        std::any_of(view.nodes.begin(), view.nodes.end(), is_served))
      return true;
  }
  return false;
}

} // namespace sluice::control
