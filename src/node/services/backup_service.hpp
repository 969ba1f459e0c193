// Makes and lists backups, and serves the checkpoints of the partitions led here to the node that makes one.
#pragma once

#include "actors/partition_status_table.hpp"
#include "actors/read_pools.hpp"
#include "platform/rpc/backups.hpp"
#include "platform/rpc/questions.hpp"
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
    rpc::questions& calls;
    actors::read_pools& pools;
  };

  explicit backup_service(parts p);

  void make(rpc::on_text done) override { begin(false, std::move(done)); }

  /// Marks the backup as one that may be pruned.
  void make_scheduled(rpc::on_text done) { begin(true, std::move(done)); }

  void list(rpc::on_text done) override;

  bool is_running() const override { return is_running_; }

  /// Waits for a running backup, which `questions::stop` aborts.
  void stop() { pool_.stop(); }

private:
  using on_checkpoint = rpc::questions::on_answer<rpc::calls::begin_backup>;

  void begin(bool is_scheduled, rpc::on_text done);
  result<std::string> run(bool is_scheduled);
  result<std::string> read_list() const;
  error storage_failure(const std::exception& e) const;
  void take_checkpoint(partition_id partition, const on_checkpoint& done) const;

  parts parts_;
  std::atomic<bool> is_running_{false};
  std::uint64_t runs_ = 0;           // used in `pool_` only
  actors::worker pool_{"backup", 5}; // a backup waits for other nodes for minutes
};

} // namespace sluice::node
