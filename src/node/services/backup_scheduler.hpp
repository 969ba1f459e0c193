// Makes the scheduled backups and deletes the expired ones. control/policy/backup_schedule decides.
#pragma once

#include "actors/job_scheduler.hpp"
#include "actors/node_pools.hpp"
#include "base/core/metrics.hpp"
#include "node/config/config.hpp"
#include "node/services/backup_service.hpp"
#include "platform/diagnosis/observation.hpp"
#include "services/control/policy/backup_schedule.hpp"

#include <mutex>

namespace sluice::node {

/// Thread-safe.
class backup_scheduler {
public:
  struct parts {
    const config& settings;
    const control::cluster& peers;
    backup_service& backups;
    std::function<bool()> has_started;
    actors::job_scheduler& jobs;
    actors::node_pools& pools;
    metrics::registry& metrics;
  };

  explicit backup_scheduler(const parts& p);

  void stop() { queue_.stop(); }

  diagnosis::backup_observation observe() const;

private:
  void step();
  std::vector<control::stored_backup> read_folder();
  void finish(const result<std::string>& manifest);

  parts parts_;
  const std::filesystem::path folder_;
  mutable std::mutex lock_;
  control::backup_schedule schedule_;
  std::optional<wall_time> latest_;
  bool has_looked_ = false;
  std::string failure_;
  std::uint64_t failures_ = 0;
  actors::task_queue queue_{parts_.pools.background};
};

} // namespace sluice::node
