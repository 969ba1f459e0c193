#include "node/replicas/replica_host.hpp"

#include "actors/partition_codec.hpp"
#include "base/core/time/wall_clock.hpp"
#include "base/logging/logging.hpp"
#include "formats/codec/message.hpp"
#include "node/replicas/replica_recovery.hpp"
#include "platform/version/version.hpp"
#include "services/control/incarnation.hpp"

#include <algorithm>
#include <condition_variable>
#include <memory>
#include <mutex>
#include <set>
#include <thread>

namespace sluice::node {

namespace {

constexpr std::chrono::milliseconds slow_sync{200}; // a log sync that takes this long is logged

/// Deadlines are converted to wall time by the difference of the two clocks, so an interrupted reading is repeated.
partition::reading read_clocks() {
  using std::chrono::microseconds;
  using std::chrono::steady_clock;
  constexpr microseconds apart_max{200};
  constexpr int tries_max = 3;
  for (int tries = 1;; ++tries) {
    auto steady = steady_clock::now();
    auto wall = wall_now();
    if (steady_clock::now() - steady <= apart_max || tries == tries_max)
      return {host_time{std::chrono::duration_cast<microseconds>(steady.time_since_epoch())}, wall};
  }
}

/// A latch with a timeout. Share it with the partitions: a slow one counts down after the wait has ended.
class countdown {
public:
  explicit countdown(std::size_t count) : left_{count} {}

  void count_down() {
    std::lock_guard lock{lock_};
    if (--left_ == 0)
      zero_.notify_all();
  }

  void wait_for(std::chrono::seconds timeout) {
    std::unique_lock lock{lock_};
    zero_.wait_for(lock, timeout, [this] { return left_ == 0; });
  }

private:
  std::mutex lock_;
  std::condition_variable zero_;
  std::size_t left_;
};

void write_partition_metrics(metrics::scrape& out, const std::vector<partition::status>& partitions,
                             const std::set<std::uint32_t>& leaderless) {
  for (std::size_t p = 0; p < partitions.size(); ++p) {
    const auto& s = partitions[p];
    metrics::labels label{{"partition", std::to_string(p)}};
    out.gauge("sluice_partition_leading", "1 if this node leads the partition", s.leading ? 1 : 0, label);
    out.gauge("sluice_partition_leaderless", "1 while no node leads it, so that its events stand still",
              leaderless.contains(static_cast<std::uint32_t>(p)) ? 1 : 0, label);
    out.gauge("sluice_partition_halted", "1 if it stands still, since the voters' states differ", s.halted ? 1 : 0,
              label);
    out.gauge("sluice_log_last_index", "last index of the log", s.consensus.last_index, label);
    out.gauge("sluice_log_applied_index", "last index applied", s.applied, label);
    out.gauge("sluice_log_backlog", "entries committed and not applied", s.consensus.commit_index - s.applied, label);
    out.gauge("sluice_commands_waiting", "commands not in the log yet", s.waiting_commands, label);
    out.counter("sluice_commands_total", "commands executed by this replica", s.commands_total, label);
    out.counter("sluice_commands_refused_total", "commands refused before the log", s.refused_total, label);
    out.gauge("sluice_entities_active", "entities in memory", s.active_entities, label);
    out.gauge("sluice_sagas_open", "charges awaiting the provider", s.open_effects, label);
    out.gauge("sluice_checkpoint_index", "index of the checkpoint in force", s.checkpoint_index, label);
  }
}

} // namespace

replica_host::replica_host(const parts& p)
    : parts_{p}, statuses_{p.settings.bridge ? 0 : p.who.partitions},
      log_{p.folder.store(), [this](const std::vector<storage::durable>& writes) { on_durable(writes); }},
      checkpoints_{p.folder.store(), log_,
                   [this](partition_id partition, std::uint64_t checkpoint) {
                     caf::anon_send(partitions_[partition.value], actors::flushed{checkpoint});
                   },
                   p.settings.checkpoint_mib_per_second * 1024 * 1024} {
  try { // at once, since a start that the journal has not seen voids it
    faults_.emplace(parts_.settings.data / "faults", control::start_of(p.who.incarnation), version::version_text());
  } catch (const std::system_error& e) {
    throw control::start_failure{e.what()};
  }
  p.jobs.every(std::chrono::seconds{1}, "status waits", [this](auto now) { statuses_.expire(now); });
  p.jobs.every(std::chrono::seconds{1}, "rollback", [this](auto) { note_rollback(); });
  p.metrics.add([this](metrics::scrape& out) { write_metrics(out); });
}

/// Runs on the log writer's thread. The partition's actor exists, since it began the write.
void replica_host::on_durable(const std::vector<storage::durable>& writes) {
  if (!writes.empty() && writes.front().took >= slow_sync)
    logging::warn(
        "storage.slow-sync took-ms={} data={}: the disk is slow, and every answer waits for it; check whether it is "
        "shared or failing",
        writes.front().took / std::chrono::milliseconds{1}, parts_.settings.data.string());
  for (const auto& d : writes) {
    if (d.attempt != 0) {
      checkpoints_.begun(d.partition, d.attempt);
      parts_.peers.desk().begun(d.partition, d.attempt);
    }
    if (d.installed)
      checkpoints_.installed(d.partition);
    if (d.write_id != 0 || d.checkpoint != 0)
      caf::anon_send(partitions_[d.partition.value], actors::became_durable{d.write_id, d.checkpoint, d.took});
  }
}

void replica_host::start(caf::actor_system& system, actors::effect_port& effects, std::function<void()> feed_appended,
                         actors::entry_sink executed) {
  if (parts_.settings.bridge)
    return;
  const auto& who = parts_.who;
  auto& store = parts_.folder.store();
  actors::partition_services shared;
  shared.store = &store;
  shared.log = &log_;
  shared.checkpoints = &checkpoints_;
  shared.routes = &parts_.routes;
  shared.publications = &parts_.peers.desk();
  shared.effects = &effects;
  shared.peers = &parts_.peers.desk();
  shared.statuses = &statuses_;
  shared.feed_appended = std::move(feed_appended);
  shared.faults = &*faults_;
  shared.executed = std::move(executed);
  shared.clock = [this] {
    bool is_confirmed = parts_.clocks.is_confirmed(); // first, so that it holds for the time read below
    auto now = read_clocks();
    now.is_wall_confirmed = is_confirmed;
    now.level = parts_.peers.feature_level();
    return now;
  };
  shared.has_compared_clock = [this](node_id peer) { return parts_.clocks.has_compared_with(peer); };
  shared.role_changed = [](partition_id partition, const raft::role_changed& role) {
    logging::debug("partition.role partition={} role={} term={} leader={}", partition.value,
                   static_cast<int>(role.role), role.term, role.leader.value);
  };
  partitions_.resize(who.partitions);
  for (std::uint32_t p = 0; p < who.partitions; ++p) {
    auto found = recover_replica(store, who, parts_.settings.data, {p});
    load_faults({p}, found);
    checkpoints_.installed({p}); // deletes what earlier processes left of other checkpoints
    // lazy_init keeps the actor from writing before `spawn` returns: a completed write looks it up in `partitions_`.
    partitions_[p] = caf::actor_cast<actors::partition_actor>(
        system.spawn<actors::partition_host, caf::lazy_init>(partition_config({p}), std::move(found), shared));
  }
  for (std::uint32_t p = 0; p < who.partitions; ++p)
    parts_.routes.local().attach({p}, partitions_[p]);
  for (const auto& p : partitions_)
    caf::anon_send(p, actors::look_inside{[](const partition::core&) {}}); // the first message starts the actor
}

void replica_host::load_faults(partition_id partition, partition::start& found) {
  auto& store = parts_.folder.store();
  const auto& consensus = found.consensus;
  auto checkpoint = consensus.snapshot ? consensus.snapshot->index : 0;
  auto stored = store.get_fact(actors::faults_fact(partition)).value_or("");
  found.faults = partition::decode_faults(stored, checkpoint);
  faults_->resume(partition, checkpoint + consensus.log.size(), found.faults);
  if (auto bytes = partition::encode_faults(found.faults); bytes != stored)
    store.put_fact(actors::faults_fact(partition), bytes);
  for (const auto& r : found.faults)
    logging::warn("entry.failed partition={} index={} unit={} attempts={}: {}", partition.value, r.fault.index,
                  to_string(r.fault.unit), r.attempts, r.fault.cause);
}

partition::config replica_host::partition_config(partition_id partition) const {
  partition::config c;
  c.partition = partition;
  c.consensus.self = parts_.who.self;
  c.consensus.process =
      raft::own_process{parts_.who.incarnation, control::lowest_of_same_start(parts_.who.incarnation)};
  c.consensus.seed = parts_.who.incarnation + partition.value;
  c.assigned = [map = parts_.routes.assigned()](event_number event) { return map.of_event(event); };
  actors::set_codec(c);
  // Only until the bootstrap is complete: by then every partition has applied this step.
  if (!parts_.who.founded || parts_.who.epoch < parts_.who.founding_epoch) {
    c.founding = parts_.who.founding_epoch;
    c.lost = parts_.who.lost;
  }
  c.is_exclusive = codec::is_exclusive;
  c.linger = std::chrono::microseconds{4'200};
  c.checkpoint_log_bytes = parts_.settings.checkpoint_log_mib * 1024 * 1024;
  c.entities.active_sessions_max = parts_.settings.active_sessions_max;
  c.reports_executed = !parts_.settings.backup_destination.location.empty();
  c.build = version::version_text();
  if (const auto& forced = parts_.settings.forced_suspensions; forced.contains(partition))
    c.forced_suspension = forced.at(partition);
  return c;
}

/// The replicas detect a rollback and rejoin by themselves. This does what concerns the whole node.
void replica_host::note_rollback() {
  std::lock_guard lock{rollback_lock_};
  std::uint64_t highest = 0;
  node_id witness{};
  for (const auto& s : statuses_.all()) {
    highest = std::max(highest, s.consensus.highest_incarnation);
    witness = witness ? witness : s.consensus.rollback_witness;
  }
  if (highest > highest_incarnation_) {
    control::skip_incarnations(parts_.folder.store(), parts_.who.incarnation, highest);
    highest_incarnation_ = highest;
  }
  if (witness && !was_rolled_back_.exchange(true))
    logging::warn(
        "node.rolled-back data={} witness={}: the data folder is older than what this node has told the others, "
        "as after restoring a disk snapshot. Its replicas catch up, and do not vote until then. If no snapshot "
        "was restored, check whether the disk loses synced writes",
        parts_.settings.data.string(), witness.value);
}

void replica_host::shrink() const {
  for (const auto& p : partitions_)
    caf::anon_send(p, actors::shrink_now{});
}

void replica_host::transfer_leadership() {
  auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds{3};
  while (!parts_.peers.hand_over_all(statuses_.all()) && std::chrono::steady_clock::now() < deadline)
    std::this_thread::sleep_for(milliseconds{50});
}

void replica_host::take_checkpoints() {
  auto taken = std::make_shared<countdown>(partitions_.size());
  for (std::uint32_t p = 0; p < partitions_.size(); ++p) {
    // This runs after the partition has begun the checkpoint and published that.
    auto await = [this, p, taken](const partition::core&) {
      statuses_.await(
          {p}, [](const partition::status& s) { return !s.checkpointing; },
          std::chrono::steady_clock::time_point::max(), [taken](const auto&) { taken->count_down(); });
    };
    caf::anon_send(partitions_[p], actors::checkpoint_please{});
    caf::anon_send(partitions_[p], actors::look_inside{std::move(await)});
  }
  taken->wait_for(std::chrono::seconds{5}); // a timeout loses nothing: the log has every entry
}

void replica_host::stop() {
  parts_.routes.local().detach_all();
  auto stopped = std::make_shared<countdown>(partitions_.size());
  for (const auto& p : partitions_)
    caf::anon_send(p, actors::stop_partition{[stopped] { stopped->count_down(); }});
  stopped->wait_for(std::chrono::seconds{5});
  note_rollback();
  log_.stop();
  checkpoints_.stop();
  partitions_.clear();
}

void replica_host::write_metrics(metrics::scrape& out) {
  write_partition_metrics(out, statuses_.all(), parts_.peers.leaderless());
  out.gauge("sluice_node_rolled_back", "1 if this process found that its disk had been rolled back",
            was_rolled_back_ ? 1 : 0);
  const auto& store = parts_.folder.store();
  auto written = log_.count();
  out.gauge("sluice_log_writer_backlog", "batches waiting for the next sync", written.backlog);
  out.counter("sluice_fsync_total", "syncs of the log", written.syncs);
  out.counter("sluice_fsync_seconds_total", "time spent in them", static_cast<double>(written.sync_us_total) / 1e6);
  out.gauge("sluice_fsync_seconds_max", "longest one of the last minute or two",
            static_cast<double>(written.sync_us_max) / 1e6);
  out.counter("sluice_log_bytes_total", "bytes written to the log", store.count().log_bytes);
  out.counter("sluice_checkpoint_bytes_total", "bytes written to checkpoints", store.count().piece_bytes);
}

} // namespace sluice::node
