// Makes and lists backups, and serves the checkpoints of the partitions led here to the node that makes one.
#pragma once

#include "actors/node_pools.hpp"
#include "actors/partition_status_table.hpp"
#include "platform/rpc/backups.hpp"
#include "platform/rpc/rpc_channel.hpp"
#include "services/control/backup_run.hpp"
#include "services/control/cluster.hpp"

#include <atomic>
#include <filesystem>

namespace sluice::node {

class backup_service final : public rpc::backups {
public:
  struct parts {
    std::filesystem::path folder;
    std::vector<std::string> recipients; // see backup_request
    const control::identity& who;
    control::cluster& peers;
    actors::cluster_router& routes;
    actors::partition_status_table& statuses;
    rpc::rpc_channel& calls;
    actors::node_pools& pools;
  };

  explicit backup_service(parts p);

  void make(rpc::on_text done) override { begin(false, std::move(done)); }

  /// Marks the backup as one that may be pruned.
  void make_scheduled(rpc::on_text done) { begin(true, std::move(done)); }

  void list(rpc::on_text done) override;

  bool is_running() const override { return is_running_; }

  /// Aborts a running backup. Call it after `rpc_channel::stop`, which ends the call that a step waits for.
  void stop();

private:
  using on_checkpoint = rpc::rpc_channel::on_answer<rpc::calls::begin_backup>;

  void begin(bool is_scheduled, rpc::on_text done);
  void step(bool is_scheduled);
  control::backup_request next_request(bool is_scheduled);
  void finish(result<std::string> outcome);
  result<std::string> read_list() const;
  error storage_failure(const std::exception& e) const;
  void take_checkpoint(partition_id partition, const on_checkpoint& done) const;

  parts parts_;
  std::atomic<bool> is_running_{false};
  // On `queue_` only, until it has stopped:
  std::uint64_t runs_ = 0;
  std::optional<control::backup_run> run_;
  rpc::on_text done_;

  actors::task_queue queue_{parts_.pools.background};
};

} // namespace sluice::node
