// The partition replicas of a node: their actors, the writers of their log and checkpoints, and their status table.
#pragma once

#include "actors/job_scheduler.hpp"
#include "actors/partition.hpp"
#include "actors/partition_status_table.hpp"
#include "base/core/metrics.hpp"
#include "node/config/config.hpp"
#include "node/replicas/data_folder.hpp"
#include "node/services/clock_service.hpp"
#include "services/control/cluster.hpp"

#include <atomic>
#include <cstdint>
#include <functional>
#include <mutex>
#include <vector>

namespace sluice::node {

class replica_host {
public:
  struct parts {
    const config& settings;
    const control::identity& who;
    data_folder& folder;
    control::cluster& peers;
    const clock_service& clocks;
    actors::cluster_router& routes;
    actors::job_scheduler& jobs;
    metrics::registry& metrics;
  };

  explicit replica_host(const parts& p);

  /// Recovers the replicas and spawns their actors; a bridge node has none. `executed` may be empty. Throws start_failure.
  void start(caf::actor_system& system, actors::effect_port& effects, std::function<void()> feed_appended,
             actors::entry_sink executed);

  // The steps of a shutdown, in this order. Each blocks for a few seconds at most.

  /// Transfers leadership while the node still serves requests, so that no client has to wait for an election.
  void transfer_leadership();
  /// Takes a checkpoint of every partition, so that the next start replays no log.
  void take_checkpoints();
  void stop();

  /// Asks all partitions to passivate their idle entities.
  void shrink() const;

  actors::partition_status_table& statuses() { return statuses_; }

  const actors::partition_status_table& statuses() const { return statuses_; }

  storage::log_writer& log() { return log_; }

  storage::checkpoint_writer& checkpoints() { return checkpoints_; }

private:
  partition::config partition_config(partition_id partition) const;
  void load_faults(partition_id partition, partition::start& found);
  void on_durable(const std::vector<storage::durable>& writes);
  void note_rollback();
  void write_metrics(metrics::scrape& out);

  parts parts_;
  std::optional<actors::fault_journal> faults_;
  actors::partition_status_table statuses_;
  std::vector<actors::partition_actor> partitions_;
  storage::log_writer log_;
  storage::checkpoint_writer checkpoints_;

  std::mutex rollback_lock_;              // `note_rollback` runs as a job and at the stop
  std::uint64_t highest_incarnation_ = 0; // the next one is known to be above this
  std::atomic<bool> was_rolled_back_{false};
};

} // namespace sluice::node
