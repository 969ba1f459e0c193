// Hosts the continuous backup's copier, and stops a node that must not sell.
#pragma once

#include "actors/node_pools.hpp"
#include "actors/partition.hpp"
#include "base/core/metrics.hpp"
#include "node/replicas/data_folder.hpp"
#include "platform/diagnosis/observation.hpp"
#include "services/backup/encrypted_destination.hpp"
#include "services/backup/engine/copier.hpp"

#include <mutex>

namespace sluice::node {

/// Thread-safe. Without a destination, or on a bridge, it does nothing.
class continuous_backup final : private backup::local_node {
public:
  struct parts {
    const config& settings;
    const control::identity& who;
    data_folder& folder;
    const control::cluster& peers;
    const views::read_models& models;
    actors::cluster_router& routes;
    const actors::partition_status_table& statuses;
    actors::node_pools& pools;
    metrics::registry& metrics;
  };

  explicit continuous_backup(const parts& p);

  /// Call it before the replicas start, since they resume payments. Waits for the destination, and for the silence of other writers. Returns what the
  /// replicas pass their entries to. Throws start_failure.
  actors::entry_sink start();
  /// Call it after the replicas have stopped. Waits a few seconds for the last upload, but cannot interrupt a folder that hangs.
  void stop();

  /// Why nothing has been copied since the node started. Empty if something has, or if nothing has failed yet.
  std::string initial_failure() const;
  diagnosis::continuous_backup_observation observe() const;
  void report(proto::NodeStatus::Backup& out) const;

private:
  partition::status replica_of(partition_id partition) override;
  void request_checkpoint(partition_id partition) override;
  bool is_removed(node_id node) override;

  bool is_enabled() const { return !parts_.settings.bridge && !parts_.settings.backup_destination.location.empty(); }

  void check_ownership(const std::string& cluster, bool takes_over);
  /// False: it still runs.
  bool run_and_wait(const std::function<void()>& task, std::chrono::seconds at_most = std::chrono::seconds{3});
  void step();
  void publish();
  backup::copier_status status() const;
  void write_metrics(metrics::scrape& out) const;

  parts parts_;
  const wall_time started_;
  std::optional<backup::encrypted_destination> destination_;
  std::optional<backup::copier> copier_;
  bool has_finished_ = false; // on `queue_` only
  std::atomic<bool> is_on_data_disk_{false};
  mutable std::mutex lock_;
  backup::copier_status status_;
  actors::task_queue queue_{parts_.pools.transfers};
};

} // namespace sluice::node
