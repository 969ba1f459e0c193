// Watches the node's store: scrubs its files, restarts the node to rebuild a damaged one, and reports damage and crashes.
#pragma once

#include "actors/job_scheduler.hpp"
#include "actors/node_pools.hpp"
#include "node/replicas/crash_history.hpp"
#include "node/replicas/data_folder.hpp"
#include "platform/diagnosis/observation.hpp"
#include "services/control/policy/rebuild_planner.hpp"
#include "services/control/recovery/damage_files.hpp"

#include <mutex>

namespace sluice::node {

/// Thread-safe.
class store_monitor {
public:
  struct parts {
    const config& settings;
    data_folder& folder;
    const control::cluster& peers;
    actors::job_scheduler& jobs;
    actors::node_pools& pools;
    std::function<void()> restart;
  };

  explicit store_monitor(const parts& p);

  /// Throws start_failure.
  void start();
  void stop();

  diagnosis::store_observation observe() const;

private:
  milliseconds scrub();
  void watch();
  void note_sole_votes(const control::cluster_view& view);
  void save_facts();
  void remove_replaced_stores();

  parts parts_;
  const control::damage_files files_;
  const std::optional<control::past_repair> last_repair_ = files_.last_repair();
  // On `watching_` only, once the jobs run:
  control::rebuild_planner planner_;
  control::fact_map saved_facts_;
  bool has_replaced_stores_ = !files_.replaced_stores().empty();

  mutable std::mutex lock_;
  crash_history crashes_;
  std::optional<std::string> damage_ = files_.damage();
  actors::task_queue scrubbing_{parts_.pools.scans};
  actors::task_queue watching_{parts_.pools.system};
};

} // namespace sluice::node
