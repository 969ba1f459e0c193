#include "node/monitoring/health_observation.hpp"

#include "base/json/times.hpp"
#include "cluster/partition/wire.hpp"
#include "node/monitoring/disk_pressure.hpp"
#include "services/control/partition_summary.hpp"

namespace sluice::node {

namespace {

constexpr int reported_findings_max = 32;

diagnosis::account_observation observe_account(const proto::NodeStatus::Account& a) {
  auto time_text = [](std::int64_t ms) { return ms > 0 ? json::to_text(wall_time_from_ms(ms)) : std::string{}; };
  std::vector<diagnosis::refused_call_observation> refused;
  for (const auto& call : a.refused_calls())
    refused.push_back({call.calls(), call.reason(), time_text(call.since_ms())});
  return {.name = a.name(),
          .events = a.events(),
          .is_missing = a.missing(),
          .lacks_public_url = a.lacks_public_url(),
          .unreachable_since = time_text(a.unreachable_since_ms()),
          .failure = a.failure(),
          .key_refused_since = time_text(a.key_refused_since_ms()),
          .refusal = a.refusal(),
          .key_fingerprint = a.key_fingerprint(),
          .secret_error = a.secret_error(),
          .webhook_problem = a.webhook_problem(),
          .ignores_tax_free = a.ignores_tax_free(),
          .refused_calls = std::move(refused)};
}

void read_peer_status(const proto::NodeStatus& status, diagnosis::peer_observation& out) {
  out.disk_free = status.disk_free();
  out.is_disk_low = disk_pressure_of(status.disk_free(), status.disk_free() + status.disk_used(), false).low;
  out.is_disk_full = status.disk_full();
  out.is_memory_full = status.memory_full();
  if (auto since = status.payments_away_since_ms(); since > 0)
    out.provider_away_since = json::to_text(wall_time_from_ms(since));
  out.connected.emplace(status.connected_nodes().begin(), status.connected_nodes().end());
  out.backup_destination = status.backup().destination();
  out.backup_began = wall_time_from_ms(status.backup().restorable_from_ms());
  out.backup_listed = wall_time_from_ms(status.backup().listed_ms());
  out.backup_writers = {status.backup().writers().begin(), status.backup().writers().end()};
  out.awaits_restart = status.awaits_restart();
  out.settings_error = status.settings_error();
  for (const auto& setting : status.settings())
    out.settings[setting.name()] = setting.value();
  for (const auto& account : status.accounts())
    out.accounts.push_back(observe_account(account));
}

diagnosis::partition_observation observe_partition(const control::partition_summary& p) {
  diagnosis::partition_observation out{.id = p.id,
                                       .leader = p.leader.value,
                                       .term = p.status->term(),
                                       .applied = p.status->applied(),
                                       .first = p.status->first(),
                                       .last = p.status->last()};
  for (auto voter : p.voters)
    out.voters.push_back(voter.value);
  for (const auto& r : p.replicas)
    out.replicas.push_back({.node = r.node.value,
                            .is_learner = !r.is_voter,
                            .is_rejoining = r.status->rejoining(),
                            .is_halted = r.status->halted(),
                            .applied = r.status->applied(),
                            .lag = r.lag,
                            .is_before_fault = r.status->stalled()});
  return out;
}

} // namespace

diagnosis::cluster_observation observe_cluster(const control::cluster_view& view,
                                               const control::node_statuses& statuses) {
  diagnosis::cluster_observation o{.replication = view.catalogue->replication,
                                   .feature_level = view.catalogue->feature_level};
  for (const auto& n : view.catalogue->nodes) {
    if (n.state == domain::node_state::removed)
      continue;
    o.nodes.push_back({.id = n.id.value,
                       .name = n.name,
                       .address = n.peer_address,
                       .version = n.version,
                       .is_member = n.role == domain::node_role::member,
                       .is_draining = n.state == domain::node_state::draining,
                       .is_reachable = control::is_responsive(view, n.id),
                       .is_dead = n.liveness == domain::liveness::dead,
                       .feature_level = n.feature_level,
                       .zone = n.zone});
    auto status = statuses.find(n.id);
    if (status == statuses.end())
      continue;
    read_peer_status(*status->second, o.nodes.back());
    if (auto stored = status->second->settings_revision(); stored != 0 && stored < view.catalogue->settings_revision)
      o.nodes.back().settings_error.clear(); // it concerns earlier settings
    if (n.id != view.self)
      o.nodes.back().reported = reported_findings(status->second->findings(), diagnosis::scope::node, n.name);
  }
  for (const auto& p : control::summarise_partitions(statuses)) {
    o.partitions.push_back(observe_partition(p));
    for (const auto& fault : p.status->suspensions())
      o.suspensions.push_back(
          {p.id, fault.index(), name_of_unit(partition::decode(fault.unit()), *view.catalogue), fault.cause()});
  }
  return o;
}

std::string name_of_unit(const entity_ref& unit, const domain::catalogue_update& catalogue) {
  if (auto event = std::ranges::find(catalogue.events, unit.event, &domain::catalogue_entry::number);
      event != catalogue.events.end())
    return event->slug;
  if (unit.event == consumers_group)
    return "sluice.consumers";
  return "sluice." + (unit.event ? std::to_string(unit.event.value) : std::string{name_of(unit.kind)});
}

diagnosis::findings reported_findings(const finding_list& list, diagnosis::scope scope, const std::string& reporter) {
  diagnosis::findings all;
  for (const auto& f : list)
    all.push_back({.code = f.code(),
                   .severity = diagnosis::severity_from(f.severity()),
                   .scope = scope,
                   .blocks_readiness = f.blocks_readiness(),
                   .node = scope == diagnosis::scope::node ? reporter : f.node(),
                   .subject = f.subject(),
                   .message = f.message(),
                   .fix = f.fix(),
                   .detail = f.detail()});
  return all;
}

void report_findings(const diagnosis::findings& own, diagnosis::scope scope, finding_list& list) {
  for (const auto& f : own) {
    if (f.scope != scope || list.size() >= reported_findings_max)
      continue;
    auto& out = *list.Add();
    out.set_node(f.node);
    out.set_code(f.code);
    out.set_severity(std::string{diagnosis::name_of(f.severity)});
    out.set_blocks_readiness(f.blocks_readiness);
    out.set_subject(f.subject);
    out.set_message(f.message);
    out.set_fix(f.fix);
    out.set_detail(f.detail);
  }
}

} // namespace sluice::node
