#include "node/health_monitor.hpp"

#include "domain/feature_level.hpp"
#include "node/prometheus_text.hpp"
#include "version/version.hpp"

namespace sluice::node {

namespace {

void describe_replica(const partition::status& s, std::uint32_t partition, proto::NodeStatus::Replica& out) {
  out.set_partition(partition);
  out.set_term(s.consensus.term);
  out.set_leader(s.consensus.leader.value);
  out.set_leading(s.leading);
  out.set_applied(s.applied);
  out.set_commit(s.consensus.commit_index);
  out.set_last(s.consensus.last_index);
  out.set_checkpoint(s.checkpoint_index);
  out.set_hash(s.state_hash);
  out.set_rejoining(s.consensus.rejoining);
  out.set_halted(s.halted);
  out.set_moving_slots(static_cast<std::uint32_t>(s.moving_slots));
  out.set_first(s.consensus.first_index);
  out.set_active_entities(s.active_entities);
  out.set_open_effects(s.open_effects);
  out.set_members_index(s.consensus.members_index);
  out.set_members_term(s.consensus.members_term);
  for (auto v : s.consensus.members.voters)
    out.mutable_members()->add_voters(v.value);
  for (auto l : s.consensus.members.learners)
    out.mutable_members()->add_learners(l.value);
}

sale_observation observe_sale(const http::event_view& event, const domain::event_definition& definition) {
  return event.with_board([&](const http::serving_board& board) {
    const auto& f = board.figures();
    return sale_observation{.id = definition.id,
                            .payments_stuck = f.payments_stuck,
                            .has_mismatches = f.found.count > 0,
                            .has_stopped_blocks = !f.found.stopped.empty(),
                            .is_before_opening =
                                f.phase == domain::event_phase::scheduled || f.phase == domain::event_phase::prequeue,
                            .warm_up_failure = f.warm.failure,
                            .requires_warm_up = definition.warm_up == domain::warm_up_policy::require};
  });
}

} // namespace

readiness_observation health_monitor::observe_readiness() const {
  readiness_observation o;
  o.is_removed = is_removed();
  o.is_stopping = is_stopping_;
  o.has_served = has_served_;
  o.are_replicas_starting = !parts_.statuses.is_complete();
  o.has_keys = parts_.server.secrets() != nullptr;
  o.awaits_comparison = parts_.folder.awaits_comparison();
  o.is_first_start = parts_.who.cluster.empty();
  o.leaderless = parts_.peers.leaderless();
  for (std::uint32_t p = 0; p < parts_.who.partitions; ++p)
    o.has_leader.push_back(static_cast<bool>(parts_.routes.leader_of({p})));
  if (!o.has_served) // they do not matter later, and requests for unknown events take this path
    for (const auto& entry : parts_.models.not_loaded())
      o.unloaded_events.push_back({entry.slug, parts_.routes.partition_of(entry.number).value});
  return o;
}

std::vector<std::string> health_monitor::warnings() const {
  auto usage = parts_.resources.usage();
  warning_observation o;
  o.certificate_warnings = parts_.resources.certificate_warnings();
  o.consumer_warnings = parts_.consumers.warnings();
  for (const auto& event : parts_.models.all())
    if (auto plan = event->plan())
      o.sales.push_back(observe_sale(*event, plan->definition()));
  o.unreachable_nodes = parts_.peers.missing();
  o.rejected_nodes = parts_.peers.turned_away();
  o.is_memory_full = usage.is_memory_full;
  o.disk_free = usage.disk.free;
  o.disk = usage.disk_state;
  return warnings_for(o);
}

std::string health_monitor::metrics(bool with_revenue) const {
  return prometheus_text(parts_.metrics.collect(with_revenue));
}

proto::NodeStatus health_monitor::status() const {
  auto usage = parts_.resources.usage();
  proto::NodeStatus status;
  status.set_version(program_version());
  status.set_feature_level(domain::feature_level());
  status.set_serving(has_served_ && !is_stopping_);
  status.set_memory(usage.memory);
  status.set_memory_full(usage.is_memory_full);
  if (auto away = parts_.payments.away_since())
    status.set_payments_away_since_ms(to_ms(*away));
  status.set_connections(parts_.server.edge().figures.connections);
  status.set_load_percent(usage.load_percent);
  status.set_disk_full(usage.disk_state.full);
  status.set_disk_free(usage.disk.free);
  status.set_disk_used(usage.disk.used);
  auto all = parts_.statuses.all();
  for (std::uint32_t p = 0; p < all.size(); ++p)
    describe_replica(all[p], p, *status.add_replicas());
  return status;
}

} // namespace sluice::node
