#include "services/control/policy/provider_guard.hpp"

#include "base/core/account_setting.hpp"
#include "services/control/policy/connectivity.hpp"

#include <algorithm>
#include <utility>

namespace sluice::control {

namespace {

/// Whether the node has heard from the catalogue's leader and from all that it is connected to. The other members are
/// down, and payments must not wait for them.
bool has_heard_all_there_is(const cluster_view& view) {
  auto has_reported = [](const auto& n) { return !n.second.connected || n.second.report; };
  return !view.leaders.empty() && is_linked(view, view.leaders.front()) &&
         std::all_of(view.nodes.begin(), view.nodes.end(), has_reported);
}

/// The other nodes' fresh reports, if this node is an active member; only those probe.
std::vector<const node_report*> reports_to_probe_for(const cluster_view& view) {
  std::vector<const node_report*> reports;
  auto members = active_members(*view.catalogue);
  if (std::find(members.begin(), members.end(), view.self) == members.end())
    return reports;
  for (const auto& n : view.nodes)
    if (const auto* report = fresh_report(view, n.first); n.first != view.self && report != nullptr)
      reports.push_back(report);
  return reports;
}

} // namespace

bool provider_guard::may_pay(const observation& seen, const std::string& account, agreement standing) {
  // Otherwise the decision stands: a peer's report is dropped whenever it reconnects.
  if (standing == agreement::confirmed || standing == agreement::outvoted)
    may_pay_[account] = standing == agreement::confirmed;
  if (auto decided = may_pay_.find(account); decided != may_pay_.end())
    return decided->second;
  return standing == agreement::unopposed && seen.now - *started_at_ >= report_lifetime &&
         has_heard_all_there_is(seen.cluster);
}

void provider_guard::step(const observation& seen, actions& out) {
  const auto& view = seen.cluster;
  const auto* own = fresh_health(view, view.self);
  if (own == nullptr)
    return;
  if (!started_at_)
    started_at_ = seen.now;
  std::map<std::string, agreement> standings{{"", agreement::confirmed}}; // by account
  bool differs = false;
  for (const auto& [name, value] : own->settings) { // an account's setting sorts before its identity
    auto standing = agreement_on(view, name, value);
    differs = differs || standing == agreement::outvoted;
    std::string account{account_of_setting(name)};
    if (account.empty() ? name == provider_setting : name == account_setting(account))
      standings[account] = standing;
    else if (standing >= agreement::contested && name == identity_setting(account)) // not every member may know its own
      standings[account] = std::max(standings[account], standing);
  }
  settings_verdict verdict{.settings_differ = differs};
  apply_account_verdict accounts;
  for (const auto& [account, standing] : standings) {
    bool is_allowed = may_pay(seen, account, standing);
    if (account.empty())
      verdict.payments_suspended = !is_allowed;
    else if (is_allowed)
      accounts.allowed.insert(account);
  }
  bool is_probe_wanted = false;
  for (const auto* report : reports_to_probe_for(view)) {
    is_probe_wanted = is_probe_wanted || report->provider_away;
    for (const auto& [name, account] : report->health.accounts)
      if (account.fails)
        accounts.probed.insert(name);
  }
  if (std::exchange(verdict_, verdict) != verdict)
    out.emplace_back(apply_settings_verdict{verdict});
  if (std::exchange(is_probing_, is_probe_wanted) != is_probe_wanted)
    out.emplace_back(probe_provider{is_probe_wanted});
  if (std::exchange(accounts_, accounts) != accounts)
    out.emplace_back(std::move(accounts));
}

} // namespace sluice::control
