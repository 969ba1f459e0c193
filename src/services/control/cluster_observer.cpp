#include "services/control/cluster_observer.hpp"

#include <utility>

namespace sluice::control {

namespace {

account_health account_from(const proto::NodeStatus::Account& a) {
  bool is_refused = a.key_refused_since_ms() != 0;
  bool is_unusable = a.unreachable_since_ms() != 0 || a.missing() || (a.suspended() && !a.events().empty());
  return {.fails = is_refused || (is_unusable && !a.name().empty()),
          .works = a.answers() && !is_refused,
          .takes_cards = a.takes_cards()};
}

node_health health_from(const proto::NodeStatus& status) {
  node_health health{.is_clock_wrong = status.clock_error_ms() != 0,
                     .provider_answers = status.provider_answers(),
                     .payments_suspended = status.payments_suspended(),
                     .settings_differ = status.settings_differ()};
  for (auto node : status.connected_nodes())
    health.connected.insert(node_id{node});
  for (const auto& setting : status.settings())
    health.settings[setting.name()] = setting.value();
  for (const auto& account : status.accounts())
    health.accounts[account.name()] = account_from(account);
  return health;
}

node_report report_from(const proto::NodeStatus& status) {
  node_report report{.serving = status.serving(), .disk_full = status.disk_full(), .memory_full = status.memory_full()};
  report.provider_away = status.payments_away_since_ms() != 0;
  report.settings_revision = status.settings_revision();
  report.awaits_restart = status.awaits_restart();
  report.rejects_settings = !status.settings_error().empty();
  report.wanted_level = status.wanted_level();
  report.is_damaged = status.is_damaged();
  report.is_crashing = status.is_crashing();
  report.health = health_from(status);
  for (const auto& r : status.replicas()) {
    raft::membership members;
    for (auto voter : r.members().voters())
      members.voters.insert(node_id{voter});
    for (auto learner : r.members().learners())
      members.learners.insert(node_id{learner});
    report.replicas.push_back({.partition = {r.partition()},
                               .term = r.term(),
                               .leading = r.leading(),
                               .commit = r.commit(),
                               .members = std::move(members),
                               .members_index = r.members_index(),
                               .members_term = r.members_term(),
                               .can_vote = !r.rejoining() && !r.halted(),
                               .applied = r.applied()});
  }
  return report;
}

} // namespace

void cluster_observer::set_own_status(proto::NodeStatus status) {
  auto shared = std::make_shared<const proto::NodeStatus>(std::move(status));
  std::lock_guard lock{lock_};
  own_.swap(shared);
}

std::shared_ptr<const proto::NodeStatus> cluster_observer::own_status() const {
  std::lock_guard lock{lock_};
  return own_;
}

cluster_view cluster_observer::view() const {
  cluster_view view{.self = self_,
                    .catalogue = models_.catalogue(),
                    .leaders = routed_leaders(routes_),
                    .known_removed = network_.is_removed(),
                    .has_old_version = network_.links().has_rejected_process()};
  for (const auto& n : view.catalogue->nodes)
    view.nodes.try_emplace(n.id);
  for (const auto& [id, received] : transport_.statuses())
    view.nodes[id] = {.report = report_from(*received.first), .report_age = received.second};
  for (auto& [id, known] : view.nodes)
    known.connected = network_.links().is_open(id);
  view.nodes[self_] = {.connected = true, .report = report_from(*own_status())};
  return view;
}

node_statuses cluster_observer::fresh_statuses() const {
  node_statuses all;
  for (const auto& [id, received] : transport_.statuses())
    if (received.second < report_lifetime)
      all[id] = received.first;
  all[self_] = own_status();
  return all;
}

std::string cluster_observer::name_of(node_id node) const {
  for (auto catalogue = models_.catalogue(); const auto& n : catalogue->nodes)
    if (n.id == node)
      return n.name;
  return std::to_string(node.value);
}

std::vector<local_replica> local_replicas(const std::vector<partition::status>& statuses) {
  std::vector<local_replica> replicas;
  replicas.reserve(statuses.size());
  for (const auto& s : statuses)
    replicas.push_back({.consensus = s.consensus,
                        .leading = s.leading,
                        .applied = s.applied,
                        .founding = s.founding,
                        .outbox = s.outbox,
                        .last_event = s.last_event});
  return replicas;
}

std::vector<node_id> routed_leaders(const actors::cluster_router& routes) {
  std::vector<node_id> leaders(routes.assigned().partitions());
  for (std::uint32_t p = 0; p < leaders.size(); ++p)
    leaders[p] = routes.leader_of({p});
  return leaders;
}

} // namespace sluice::control
