#include "node/services/backup_service.hpp"

#include "actors/cluster_router.hpp"
#include "base/logging/logging.hpp"
#include "node/services/backup_coverage.hpp"
#include "platform/version/version.hpp"
#include "services/control/backup.hpp"
#include "services/control/backup_files.hpp"

namespace sluice::node {

backup_service::backup_service(parts p) : parts_{std::move(p)} {
  parts_.calls.answer_with<rpc::calls::begin_backup>(
      [this](const rpc::calls::begin_backup& q, const on_checkpoint& done) { take_checkpoint(q.at, done); });
  parts_.calls.answer_with<rpc::calls::backup_part>([this](const rpc::calls::backup_part& q, const auto& done) {
    auto* transfer = parts_.peers.desk().transfer();
    if (transfer == nullptr)
      return done(rpc::not_the_leader());
    // Checkpoints are pinned by node id. Each backup gets an id that no node has, since several may run at once.
    node_id reader{0x8000'0000u | static_cast<std::uint32_t>(q.body.pull() & 0x7FFF'FFFF)};
    transfer->read(reader, q.body, [done](std::string part) { done(rpc::calls::document_or_error(std::move(part))); });
  });
}

void backup_service::begin(bool is_scheduled, rpc::on_text done) {
  if (is_running_.exchange(true))
    return done(error{errc::node_not_ready, "this node is already making a backup; try again when it is done"});
  queue_.run([this, is_scheduled, done = std::move(done)] {
    done_ = done;
    step(is_scheduled);
  });
}

void backup_service::stop() {
  queue_.stop();
  if (run_)
    finish(error{errc::node_not_ready, "the node is stopping"});
}

void backup_service::step(bool is_scheduled) {
  std::optional<control::backup_run::delay> delay;
  try {
    if (!run_)
      run_.emplace(next_request(is_scheduled));
    delay = run_->step();
  } catch (const control::backup_storage_error& e) {
    logging::error("backup.failed folder={}: {}", parts_.folder.string(), e.what());
    return finish(storage_failure(e));
  } catch (const std::exception& e) {
    return finish(error{errc::node_not_ready, e.what()});
  }
  if (delay)
    queue_.run_after(*delay, [this, is_scheduled] { step(is_scheduled); });
  else
    finish(run_->manifest());
}

control::backup_request backup_service::next_request(bool is_scheduled) {
  auto founding = parts_.peers.stored_founding();
  return {.folder = parts_.folder,
          .cluster = founding.cluster,
          .epoch = founding.epoch,
          .partitions = parts_.who.partitions,
          .version = version::program_version(),
          .reader = ++runs_ * 1024 + parts_.who.self.value, // also differs between nodes
          .leaders = &parts_.calls,
          .recipients = parts_.recipients,
          .is_scheduled = is_scheduled};
}

void backup_service::finish(result<std::string> outcome) {
  run_.reset();
  is_running_ = false;
  std::exchange(done_, {})(std::move(outcome));
}

result<std::string> backup_service::read_list() const {
  try {
    return control::list_backups(parts_.folder,
                                 describe_continuous_backup(parts_.peers.observer(), parts_.who.partitions));
  } catch (const control::backup_storage_error& e) {
    return storage_failure(e);
  }
}

/// Names the node, because the request may have come through a load balancer.
error backup_service::storage_failure(const std::exception& e) const {
  return {errc::backup_failed, "node " + parts_.who.name + ' ' + e.what()};
}

void backup_service::list(rpc::on_text done) {
  constexpr std::size_t waiting_max = 200;
  if (!parts_.pools.reports.run([this, done] { done(read_list()); }, waiting_max))
    done(error{errc::overloaded, "too many reports are waiting on this node; try again"});
}

/// Replies once a checkpoint is in force that has every entry applied so far. No thread waits for it.
void backup_service::take_checkpoint(partition_id partition, const on_checkpoint& done) const {
  auto replica = parts_.routes.local().handle_of(partition);
  if (!replica)
    return done(rpc::not_the_leader());
  auto await = [this, partition, done](const partition::core& core) {
    constexpr std::chrono::seconds timeout{20};
    if (!core.leading())
      return done(rpc::not_the_leader());
    auto is_taken = [wanted = core.applied()](const partition::status& s) {
      return s.checkpoint_index >= wanted && !s.checkpointing;
    };
    auto reply = [done](const std::optional<partition::status>& s) {
      if (!s)
        return done(error{errc::timed_out, "the checkpoint took too long"});
      done(rpc::calls::begin_backup::answer{s->checkpoint, s->checkpoint_index, s->checkpoint_term});
    };
    parts_.statuses.await(partition, is_taken, std::chrono::steady_clock::now() + timeout, reply);
  };
  caf::anon_send(replica, actors::look_inside{std::move(await)});
  caf::anon_send(replica, actors::checkpoint_please{}); // its index is at least the one that `await` saw
}

} // namespace sluice::node
