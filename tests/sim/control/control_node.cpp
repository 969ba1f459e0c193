#include "sim/control/control_node.hpp"

#include "cluster/placement.hpp"
#include "services/control/policy/connectivity.hpp"
#include "services/control/policy/shared_settings.hpp"

#include <algorithm>

namespace sluice::control_sim {

namespace {

/// A periodic round of the balancer of version 0.2.
void balance_as_legacy(sim_node::process& node, control::actions& out) {
  const auto& view = node.seen.cluster;
  auto eligible = control::active_members(*view.catalogue);
  std::erase_if(eligible, [&](node_id n) { return !control::is_linked(view, n); });
  auto is_full = [&](node_id n) { return control::fresh_report(view, n)->disk_full; };
  if (!std::all_of(eligible.begin(), eligible.end(), is_full))
    std::erase_if(eligible, is_full);
  auto preferred = preferred_leaders(control::agreed_members(view), eligible);
  for (std::uint32_t p = 0; p < node.seen.replicas.size(); ++p) {
    const auto& r = node.seen.replicas[p];
    if (!r.leading)
      continue;
    auto& [term, since] = node.legacy_tenures[{p}];
    if (std::exchange(term, r.consensus.term) != r.consensus.term)
      since = node.seen.now;
    auto to = preferred[p];
    if (to != view.self && r.consensus.members.voters.contains(to) && node.seen.now - since >= milliseconds{10'000}) {
      out.emplace_back(control::transfer_leadership{{p}, to});
      return;
    }
  }
}

/// The placer's input, with the planted bug.
control::observation as_placed(control::observation seen, planted_bug bug) {
  auto catalogue = std::make_shared<domain::catalogue_update>(*seen.cluster.catalogue);
  for (auto& n : catalogue->nodes) {
    auto& known = seen.cluster.nodes[n.id];
    if (bug == planted_bug::assumes_peers_run)
      known = {true, known.report.value_or(control::node_report{})};
    if (bug == planted_bug::hides_other_leaders && n.id != seen.cluster.self && known.report)
      known.report->replicas.clear();
    if (bug == planted_bug::forgets_zones)
      n.zone.clear();
  }
  seen.cluster.catalogue = std::move(catalogue);
  return seen;
}

} // namespace

control::node_report sim_node::report(host_time now, planted_bug bug) const {
  control::node_report own{.serving = running.is_serving, .disk_full = is_disk_full};
  own.provider_away = running.watch.away_since(now).has_value();
  for (std::uint32_t p = 0; p < replicas.size(); ++p)
    if (const auto& c = replicas[p].consensus; replicas[p].leading)
      own.replicas.push_back({{p}, c.term, true, c.members_index, c.members, c.members_index, c.term});
  if (is_legacy && bug != planted_bug::trusts_legacy)
    return own;
  auto& health = own.health.emplace();
  health.connected = running.linked;
  if (bug == planted_bug::hides_broken_links)
    for (const auto& [id, known] : running.seen.cluster.nodes)
      health.connected.insert(id);
  health.is_clock_wrong = is_clock_wrong && bug != planted_bug::hides_wrong_clock;
  health.provider_answers = bug == planted_bug::assumes_provider ? !own.provider_away : running.watch.answers(now);
  health.payments_suspended = !is_legacy && running.verdict.payments_suspended;
  health.settings_differ = running.verdict.settings_differ;
  health.settings[std::string{control::provider_setting}] = has_other_provider ? "test" : "live";
  return own;
}

control::actions sim_node::decide(bool is_time_to_balance, planted_bug bug) {
  control::actions out;
  auto& seen = running.seen;
  seen.replicas.swap(replicas);
  running.heartbeat.step(seen, out);
  placer.track_departures(seen, out);
  if (bug < planted_bug::assumes_peers_run)
    placer.place(seen, out);
  else
    placer.place(as_placed(seen, bug), out);
  if (!is_legacy) {
    auto now =
        std::exchange(seen.now, bug == planted_bug::hasty_detector ? seen.now + seen.now.time_since_epoch() : seen.now);
    running.detector.step(seen, out);
    seen.now = now;
    running.guard.step(seen, out);
    running.balancer.step(seen, out);
  }
  if (is_time_to_balance && is_legacy)
    balance_as_legacy(running, out);
  else if (is_time_to_balance)
    running.balancer.balance(seen, control::leader_balancer::round::periodic, out);
  seen.replicas.swap(replicas);
  return out;
}

bool sim_node::is_ready(planted_bug bug) const {
  const auto& view = running.seen.cluster;
  return is_up && running.is_serving && !is_clock_wrong && !running.verdict.payments_suspended &&
         !control::is_provider_away_here_only(view) &&
         (bug == planted_bug::always_ready || control::partitions_behind_broken_links(view).empty());
}

} // namespace sluice::control_sim
