#include "sim/control/control_node.hpp"

#include "cluster/placement.hpp"
#include "services/control/policy/connectivity.hpp"
#include "services/control/policy/shared_settings.hpp"

#include <algorithm>

namespace sluice::control_sim {

namespace {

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
  auto& health = own.health;
  health.connected = running.linked;
  if (bug == planted_bug::hides_broken_links)
    for (const auto& [id, known] : running.seen.cluster.nodes)
      health.connected.insert(id);
  health.is_clock_wrong = is_clock_wrong && bug != planted_bug::hides_wrong_clock;
  health.provider_answers = bug == planted_bug::assumes_provider ? !own.provider_away : running.watch.answers(now);
  health.payments_suspended = running.verdict.payments_suspended;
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
  auto now =
      std::exchange(seen.now, bug == planted_bug::hasty_detector ? seen.now + seen.now.time_since_epoch() : seen.now);
  running.detector.step(seen, out);
  seen.now = now;
  running.guard.step(seen, out);
  running.balancer.step(seen, out);
  if (is_time_to_balance)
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
