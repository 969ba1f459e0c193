// Looks after the node's payment accounts: starts their probes, reloads their secrets, and reports their states in the
// log, the metrics and the node's status.
#pragma once

#include "actors/job_scheduler.hpp"
#include "actors/node_pools.hpp"
#include "base/core/metrics.hpp"
#include "node/config/config.hpp"
#include "platform/views/read_models.hpp"
#include "services/control/published_state.hpp"
#include "services/payments/gateway.hpp"
#include "sluice/peer.pb.h"

#include <map>
#include <mutex>
#include <string>
#include <vector>

namespace sluice::node {

/// Thread-safe.
class account_monitor {
public:
  struct parts {
    const config& settings;
    payments::gateway& gateway;
    const views::read_models& models;
    const control::published_state& decisions;
    actors::job_scheduler& jobs;
    actors::node_pools& pools;
    metrics::registry& metrics;
  };

  explicit account_monitor(const parts& p);

  void stop() { files_.stop(); }

  /// Reads the secret files; an account keeps its secrets if they are invalid. `is_requested`: log the outcome even if
  /// nothing has changed.
  void reload_secrets(bool is_requested);
  void report(proto::NodeStatus& status) const;

private:
  /// By account, the events that are not closed and take payments with it.
  using account_users = std::map<std::string, std::vector<std::string>>;

  void tick(actors::job_scheduler::time_point now);
  void find_users(actors::job_scheduler::time_point now);
  std::shared_ptr<const account_users> users() const;
  void log_changes(const payments::account_settings& account, payments::account_state state);
  void write_metrics(metrics::scrape& out) const;

  parts parts_;
  const std::vector<account_source> sources_;
  std::mutex reload_lock_;
  mutable std::mutex lock_;
  std::shared_ptr<const account_users> users_ = std::make_shared<const account_users>();

  // Used by the job only.
  actors::job_scheduler::time_point find_users_at_{};
  std::map<std::string, payments::account_state> logged_;

  actors::task_queue files_{parts_.pools.system};
};

} // namespace sluice::node
