#include "control/policy/provider_guard.hpp"

#include "control/policy/connectivity.hpp"
#include "control/policy/shared_settings.hpp"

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

bool is_probe_needed(const cluster_view& view) {
  auto members = active_members(*view.catalogue);
  return std::find(members.begin(), members.end(), view.self) != members.end() &&
         std::any_of(view.nodes.begin(), view.nodes.end(), [&](const auto& n) {
           const auto* report = fresh_report(view, n.first);
           return n.first != view.self && report != nullptr && report->provider_away;
         });
}

} // namespace

void provider_guard::step(const observation& seen, actions& out) {
  const auto& view = seen.cluster;
  const auto* own = fresh_health(view, view.self);
  if (own == nullptr)
    return;
  auto on_provider = agreement::confirmed;
  bool differs = false;
  for (const auto& [name, value] : own->settings) {
    auto standing = agreement_on(view, name, value);
    differs = differs || standing == agreement::outvoted;
    if (name == provider_setting)
      on_provider = standing;
  }
  // Otherwise the decision stands: a peer's report is dropped whenever it reconnects.
  if (on_provider == agreement::confirmed || on_provider == agreement::outvoted)
    may_pay_ = on_provider == agreement::confirmed;
  if (!started_at_)
    started_at_ = seen.now;
  bool may_pay_meanwhile =
      on_provider == agreement::unopposed && seen.now - *started_at_ >= report_lifetime && has_heard_all_there_is(view);
  if (settings_verdict next{!may_pay_.value_or(may_pay_meanwhile), differs}; std::exchange(verdict_, next) != next)
    out.emplace_back(apply_settings_verdict{next});
  if (bool is_wanted = is_probe_needed(view); std::exchange(is_probing_, is_wanted) != is_wanted)
    out.emplace_back(probe_provider{is_wanted});
}

} // namespace sluice::control
