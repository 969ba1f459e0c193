#include "node/monitoring/health_monitor.hpp"

#include "base/core/time/wall_clock.hpp"
#include "base/core/time/wall_correction.hpp"
#include "base/json/times.hpp"
#include "base/logging/logging.hpp"
#include "cluster/partition/wire.hpp"
#include "domain/model/feature_level.hpp"
#include "domain/model/privacy/erasure_progress.hpp"
#include "node/config/shared_settings.hpp"
#include "node/monitoring/health_observation.hpp"
#include "node/monitoring/prometheus_text.hpp"
#include "platform/version/version.hpp"
#include "services/control/policy/connectivity.hpp"
#include "services/control/policy/fitness.hpp"

#include <algorithm>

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
  out.set_stalled(s.stalled.has_value());
  for (const auto& fault : s.suspensions)
    partition::encode(fault, *out.add_suspensions());
  for (auto v : s.consensus.members.voters)
    out.mutable_members()->add_voters(v.value);
  for (auto l : s.consensus.members.learners)
    out.mutable_members()->add_learners(l.value);
}

diagnosis::queue_observation observe_queue(const views::serving_board& board, bool is_stale) {
  const auto& f = board.figures();
  bool admits = (f.phase == domain::event_phase::queueing || f.phase == domain::event_phase::draining) &&
                f.servable != 1; // 1: the stock can serve nobody
  return {.waiting = admits ? board.present() : 0,
          .admitted = f.admitted_total,
          .is_stale = is_stale,
          .is_at_cap = f.active >= f.admission.max_active_users,
          .awaits_draw = f.raffle.at == domain::raffle_state::stage::closed};
}

diagnosis::sale_observation observe_sale(const views::event_view& event, const domain::event_definition& definition) {
  return event.with_board([&](const views::serving_board& board) {
    const auto& f = board.figures();
    return diagnosis::sale_observation{
        .id = definition.id,
        .payments_stuck = f.payments_stuck,
        .refunds_failed = f.refunds_failed,
        .refunds_unassigned = static_cast<std::uint64_t>(f.open[domain::open_kind::unassigned].count),
        .rebookings_failed = f.rebookings_failed,
        .has_mismatches = f.found.count > 0,
        .has_stopped_blocks = !f.found.stopped.empty(),
        .awaits_list = f.found.awaits_list,
        .awaits_orders = f.found.awaits_orders,
        .awaits_operator = f.found.awaits_operator,
        .has_frozen_bookings = f.found.freezes_any(),
        .is_before_opening = f.phase == domain::event_phase::scheduled || f.phase == domain::event_phase::prequeue,
        .warm_up_failure = f.warm.failure,
        .requires_warm_up = definition.warm_up == domain::warm_up_policy::require,
        .queue = observe_queue(board, event.is_stale()),
        .dominant_share = event.clients().dominant_share(),
        .lacks_addresses = definition.fair_share && event.clients().is_behind_proxy(),
        .only_slowed = f.phase == domain::event_phase::open && f.servable != 1 ? board.slowed() : 0};
  });
}

/// The keys that identify a finding in the log.
std::string finding_keys(const diagnosis::finding& f) {
  return "code=" + f.code + (f.node.empty() ? "" : " node=" + f.node) +
         (f.subject.empty() ? "" : " subject=\"" + f.subject + "\"");
}

void log_findings(const diagnosis::finding_tracker::changes& changes) {
  for (const auto& f : changes.ended)
    logging::info("finding.ended {}", finding_keys(f));
  for (const auto& f : changes.started)
    logging::write(f.severity == diagnosis::severity::notice ? logging::level::info : logging::level::warn,
                   "finding.started {} severity={}: {}", finding_keys(f), diagnosis::name_of(f.severity),
                   diagnosis::operator_text(f));
}

} // namespace

health_monitor::health_monitor(const parts& p)
    : parts_{p}, shared_settings_{shared_settings(p.settings)}, queues_{p.settings.queue_stall}, tracker_{p.who.name} {
  p.jobs.every(milliseconds{500}, "findings", [this](auto now) { track(now); });
  if (!p.who.is_test)
    p.jobs.every(std::chrono::seconds{10}, "live requirements", [this](auto) { find_live_faults(); });
  p.metrics.add([this](metrics::scrape& out) { write_metrics(out); });
}

// ---- observations ---------------------------------------------------------------------------------------------------

diagnosis::readiness_observation health_monitor::observe_readiness() const {
  auto time = parts_.clocks.status();
  diagnosis::readiness_observation o;
  o.node = parts_.who.name;
  o.is_removed = is_removed();
  o.is_stopping = is_stopping_;
  o.has_served = has_served_;
  o.are_replicas_starting = !parts_.statuses.is_complete();
  o.has_keys = parts_.server.secrets() != nullptr;
  o.has_old_data = !o.has_keys && parts_.models.catalogue()->has_old_data();
  o.awaits_comparison = parts_.folder.awaits_comparison();
  o.is_first_start = parts_.who.cluster.empty();
  o.is_comparing_clocks = time.is_comparing;
  o.clock_error = time.error;
  o.are_payments_suspended = parts_.peers.published().verdict().payments_suspended;
  o.is_cut_off_from_provider = is_cut_off_from_provider_;
  o.cut_off = parts_.news.cut_off();
  if (o.cut_off.empty()) {
    std::lock_guard lock{lock_};
    o.cut_off = behind_broken_links_;
  }
  o.leaderless = parts_.peers.leaderless();
  for (std::uint32_t p = 0; p < parts_.who.partitions; ++p)
    o.has_leader.push_back(static_cast<bool>(parts_.routes.leader_of({p})));
  // Requests for unknown events take this path, so what a serving node does not need is skipped.
  if (!o.has_served)
    for (const auto& entry : parts_.models.not_loaded())
      o.unloaded_events.push_back({entry.slug, parts_.routes.partition_of(entry.number).value});
  if (!o.has_served || !o.cut_off.empty() || !o.leaderless.empty())
    for (const auto& peer : parts_.peers.awaited_peers()) {
      o.unconnected_peers.push_back(peer.name);
      o.connection_errors.append(o.connection_errors.empty() ? "" : "; ").append(peer.name + ": " + peer.error);
      o.peer_address = parts_.peers.peer_address();
    }
  return o;
}

std::set<std::string> health_monitor::missing_time_zones() const {
  auto catalogue = parts_.models.catalogue();
  std::unique_lock lock{lock_};
  if (zones_listed_from_.lock() != catalogue) {
    zones_listed_from_ = catalogue;
    time_zones_.clear();
    for (const auto& event : catalogue->events)
      if (event.defined)
        time_zones_.insert(event.time_zone);
  }
  auto missing = time_zones_;
  lock.unlock();
  std::erase_if(missing, json::is_time_zone);
  return missing;
}

diagnosis::node_observation health_monitor::observe_node() const {
  auto time = parts_.clocks.status();
  diagnosis::node_observation o;
  o.now = wall_now();
  o.clock_jump = time.held_jump;
  if (time.disputed_with) {
    o.clock_dispute = time.dispute;
    o.disputing_node = parts_.peers.observer().name_of(time.disputed_with);
  }
  o.certificates = parts_.resources.certificates();
  o.connections = parts_.server.observe_connections();
  o.backups = parts_.backups();
  o.continuous_backup = parts_.log_backup.observe();
  o.missing_time_zones = missing_time_zones();
  o.distrustful_peers = parts_.peers.lines().distrustful_peers();
  o.own_settings = parts_.settings.shared.own;
  o.is_ca_renewal_unfinished = parts_.shared.is_ca_renewal_unfinished();
  o.store = parts_.store.observe();
  o.rejected_peers = parts_.peers.turned_away();
  auto replicas = parts_.statuses.all();
  for (std::uint32_t p = 0; p < replicas.size(); ++p) {
    if (replicas[p].consensus.leader && is_far_ahead(replicas[p].time.wall, o.now))
      o.future_partitions.push_back(p);
    if (replicas[p].consensus.rollback_witness && replicas[p].consensus.rejoining)
      o.rolled_back_partitions.push_back(p);
    if (const auto& stalled = replicas[p].stalled)
      o.stalls.push_back({p, stalled->fault.index, name_of_unit(stalled->fault.unit, *parts_.models.catalogue()),
                          stalled->fault.cause, stalled->stage != partition::fault_stage::stalled});
  }
  return o;
}

diagnosis::cluster_observation health_monitor::observe_peers() const {
  auto view = parts_.peers.observer().view();
  auto o = observe_cluster(view, parts_.peers.observer().fresh_statuses());
  auto usage = parts_.resources.usage(); // newer than this node's last status, and the reason for refused joins
  for (auto& n : o.nodes)
    if (n.id == view.self.value) {
      n.disk_free = usage.disk.free;
      n.is_disk_low = usage.disk_state.low;
      n.is_disk_full = usage.disk_state.full;
      n.is_memory_full = usage.is_memory_full;
    }
  for (auto& p : o.partitions) {
    if (p.leader != 0)
      continue;
    for (const auto& event : view.catalogue->events)
      if (event.defined && parts_.routes.partition_of(event.number).value == p.id)
        p.events.push_back(event.slug);
  }
  return o;
}

namespace {

std::vector<diagnosis::overdue_erasure> overdue_erasures(const domain::catalogue_update& catalogue, wall_time now) {
  std::vector<diagnosis::overdue_erasure> overdue;
  for (const auto& e : catalogue.erasures.all)
    if (!e.is_finished() && now > domain::deadline_of(e))
      overdue.push_back({e.requested, e.blocked > 0, domain::awaited_nodes(catalogue, e)});
  return overdue;
}

} // namespace

diagnosis::observation health_monitor::observe() const {
  auto consumers = parts_.consumers.warnings();
  diagnosis::observation o{.readiness = observe_readiness(),
                           .node = observe_node(),
                           .cluster = observe_peers(),
                           .consumer_warnings = consumers.all,
                           .consumer_details = consumers.details,
                           .alert_destinations = parts_.alerts.failing_destinations(),
                           .overdue_erasures = overdue_erasures(*parts_.models.catalogue(), wall_now()),
                           .logins = parts_.logins.observe()};
  for (const auto& event : parts_.models.active()) // an event with a finding is never idle
    if (auto plan = event->summary())
      o.sales.push_back(observe_sale(*event, plan->definition()));
  std::lock_guard lock{lock_};
  o.live_faults = live_faults_;
  return o;
}

domain::cluster_setup health_monitor::setup() const {
  domain::cluster_setup s{.has_public_url = parts_.settings.payment.public_url.starts_with("https://"),
                          .nodes = {own_setup_}};
  s.nodes.front().backup_failure = parts_.log_backup.initial_failure();
  for (const auto& account : payment_accounts(parts_.settings))
    s.accounts.push_back({account.settings.name, account.settings.mode, account.settings.redirects()});
  for (const auto& [id, status] : parts_.peers.observer().fresh_statuses())
    if (id != parts_.who.self)
      s.nodes.push_back({parts_.peers.observer().name_of(id), status->lacks_backup(), status->is_unprotected(),
                         status->listens_locally(), status->backup_failure()});
  return s;
}

/// An event has them if it comes from an earlier version, or if the configuration has changed since it was applied.
void health_monitor::find_live_faults() {
  auto consumers = parts_.consumers.known_terms();
  if (!consumers)
    return;
  auto cluster = setup();
  cluster.consumers = *consumers;
  for (auto& node : cluster.nodes) { // backups have their own findings
    node.lacks_backup = false;
    node.backup_failure.clear();
  }
  auto shared = domain::live_faults(cluster);
  diagnosis::live_faults found;
  for (const auto& event : parts_.models.all()) {
    auto plan = event->summary();
    if (!plan || is_rehearsal(event->number()) || event->is_closed())
      continue;
    auto faults = domain::live_faults(cluster, plan->definition());
    faults.append_range(shared);
    for (const auto& fault : faults)
      found[fault.pointer.empty() ? fault.detail : fault.pointer.substr(1) + ' ' + fault.detail].push_back(
          plan->definition().id);
  }
  std::lock_guard lock{lock_};
  live_faults_.swap(found);
}

// ---- findings -------------------------------------------------------------------------------------------------------

std::vector<std::string> health_monitor::not_ready() const {
  std::vector<std::string> reasons;
  for (auto& f : diagnosis::diagnose_readiness(observe_readiness()))
    reasons.push_back(std::move(f.message));
  return reasons;
}

diagnosis::findings health_monitor::findings(rpc::audience readers) const {
  if (readers == rpc::audience::operators)
    return present_findings(readers);
  auto compute = [&] { return present_findings(readers); };
  auto cached = public_findings_.get(std::chrono::steady_clock::now(), compute);
  // Warnings may be a moment old, but readiness agrees with how the node answers other requests.
  std::vector<std::string> reasons;
  for (const auto& f : cached)
    if (f.blocks_readiness)
      reasons.push_back(f.message);
  return std::ranges::is_permutation(reasons, not_ready()) ? std::move(cached) : compute();
}

diagnosis::findings health_monitor::present_findings(rpc::audience readers) const {
  auto seen = observe();
  {
    std::lock_guard lock{lock_};
    progress_.annotate(seen.cluster);
    queues_.annotate(seen.sales);
  }
  auto present = diagnosis::diagnose(seen);
  std::lock_guard lock{lock_};
  return readers == rpc::audience::operators ? tracker_.for_operators(std::move(present))
                                             : tracker_.for_public(std::move(present));
}

void health_monitor::track(actors::job_scheduler::time_point now) {
  // Time in which this process did not run says nothing about how long a condition has lasted.
  auto elapsed =
      std::min(std::chrono::duration_cast<milliseconds>(now - tracked_at_.value_or(now)), milliseconds{1'000});
  tracked_at_ = now;
  track_obstacles(elapsed);
  auto seen = observe();
  std::unique_lock lock{lock_};
  progress_.step(seen.cluster, elapsed);
  progress_.annotate(seen.cluster);
  queues_.step(seen.sales, elapsed);
  queues_.annotate(seen.sales);
  auto present = diagnosis::diagnose(seen);
  auto changes = tracker_.step(present, elapsed);
  latest_ = tracker_.for_operators(std::move(present));
  lock.unlock();
  log_findings(changes);
}

diagnosis::findings health_monitor::latest_findings() const {
  std::lock_guard lock{lock_};
  return latest_;
}

/// The reasons not to be ready that follow from the other nodes' statuses.
void health_monitor::track_obstacles(milliseconds elapsed) {
  auto view = parts_.peers.observer().view();
  is_cut_off_from_provider_ = provider_away_here_.step(control::is_provider_away_here_only(view), elapsed);
  std::vector<std::uint32_t> partitions;
  if (auto hidden = control::partitions_behind_broken_links(view); broken_links_.step(!hidden.empty(), elapsed))
    for (auto partition : hidden)
      partitions.push_back(partition.value);
  std::lock_guard lock{lock_};
  behind_broken_links_.swap(partitions);
}

diagnosis::findings health_monitor::lasting_findings() const {
  std::unique_lock lock{lock_};
  auto lasting = tracker_.lasting();
  lock.unlock();
  // A script that sees /readyz succeed asks for the cluster's status next, so do not wait for the tracker's next step.
  auto blocks = [](const diagnosis::finding& f) { return f.blocks_readiness; };
  if (std::any_of(lasting.begin(), lasting.end(), blocks) && not_ready().empty())
    std::erase_if(lasting, blocks);
  return lasting;
}

void health_monitor::write_metrics(metrics::scrape& out) const {
  auto lasting = lasting_findings();
  for (const auto& info : diagnosis::all_codes())
    out.gauge("sluice_findings", "findings of this node that have lasted for a few seconds",
              std::count_if(lasting.begin(), lasting.end(), [&info](const auto& f) { return f.code == info.name; }),
              {{"code", std::string{info.name}}, {"severity", std::string{diagnosis::name_of(info.severity)}}});
}

std::string health_monitor::metrics(bool with_revenue, const sluice::metrics::event_filter& events) const {
  return prometheus_text(parts_.metrics.collect(with_revenue, events));
}

proto::NodeStatus health_monitor::status() const {
  auto usage = parts_.resources.usage();
  proto::NodeStatus status;
  status.set_version(version::program_version());
  status.set_feature_level(domain::feature_level());
  status.set_wanted_level(parts_.settings.postpones_activation ? 0 : domain::feature_level());
  status.set_serving(has_served_ && !is_stopping_);
  status.set_memory(usage.memory);
  status.set_memory_full(usage.is_memory_full);
  const auto& edge = parts_.server.edge().figures;
  status.set_connections(edge.connections + edge.streams);
  status.set_load_percent(usage.load_percent);
  status.set_disk_full(usage.disk_state.full);
  status.set_disk_free(usage.disk.free);
  status.set_disk_used(usage.disk.used);
  status.set_reports_health(true);
  status.set_lacks_backup(own_setup_.lacks_backup);
  status.set_backup_failure(parts_.log_backup.initial_failure());
  status.set_is_unprotected(own_setup_.is_unprotected);
  status.set_listens_locally(own_setup_.listens_locally);
  auto store = parts_.store.observe();
  status.set_is_damaged(!store.damage.empty());
  status.set_is_crashing(store.restarts >= diagnosis::crashes_min);
  parts_.payments.report(status);
  parts_.alerts.report(status);
  parts_.shared.report(status);
  parts_.log_backup.report(*status.mutable_backup());
  auto fresh = parts_.peers.observer().fresh_statuses();
  for (auto peer : parts_.peers.connected_nodes())
    if (fresh.contains(peer))
      status.add_connected_nodes(peer.value);
  status.set_clock_error_ms(parts_.clocks.status().error.count());
  for (const auto& [name, value] : shared_settings_) {
    auto& setting = *status.add_settings();
    setting.set_name(name);
    setting.set_value(value);
  }
  report_findings(lasting_findings(), diagnosis::scope::node, *status.mutable_findings());
  report_findings(latest_findings(), diagnosis::scope::sale, *status.mutable_sale_findings());
  auto all = parts_.statuses.all();
  for (std::uint32_t p = 0; p < all.size(); ++p)
    describe_replica(all[p], p, *status.add_replicas());
  return status;
}

} // namespace sluice::node
