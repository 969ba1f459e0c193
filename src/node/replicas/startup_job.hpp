// The background job that makes a node ready: it installs the cluster's signing keys, and later each rotation of them.
// It also hosts `key_recovery`.
#pragma once

#include "actors/job_scheduler.hpp"
#include "actors/node_pools.hpp"
#include "node/monitoring/health_monitor.hpp"
#include "node/replicas/key_recovery.hpp"
#include "services/audit/audit_jobs.hpp"

#include <mutex>
#include <optional>
#include <string>

namespace sluice::node {

class startup_job {
public:
  struct parts {
    const config& settings;
    const control::identity& who;
    data_folder& folder;
    control::cluster& peers;
    const views::read_models& models;
    http_server& server;
    health_monitor& health;
    audit::audit_jobs& audits;
    actors::job_scheduler& jobs;
    actors::node_pools& pools;
    actors::router& routes;
  };

  explicit startup_job(const parts& p);

  /// Installs the catalogue's keys if they have changed since the node became ready. Thread-safe, and does not block.
  void refresh_keys();

  /// Waits for a step that is running.
  void stop() { queue_.stop(); }

private:
  using time_point = actors::job_scheduler::time_point;

  std::optional<milliseconds> step(time_point now);
  void locate_missing_events();
  void install_keys();
  bool awaits_comparison();
  void recover_key();

  parts parts_;
  key_recovery key_recovery_;
  std::optional<time_point> began_;
  std::mutex installing_;
  std::uint64_t installed_hash_ = 0;              // of the encrypted keys in use; 0: none yet
  actors::task_queue queue_{parts_.pools.system}; // a step may write to the store
};

} // namespace sluice::node
