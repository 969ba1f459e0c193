// Keeps the history of events that ask for it, on every node that has a replica of them, and shows entities as they were.
#pragma once

#include "actors/node_pools.hpp"
#include "actors/partition_status_table.hpp"
#include "base/core/result.hpp"
#include "base/storage/rocks_store.hpp"
#include "cluster/partition/core.hpp"
#include "platform/history/recorder.hpp"
#include "platform/views/read_models.hpp"

namespace sluice::actors {
class cluster_router;
} // namespace sluice::actors

namespace sluice::audit {

struct past_entities {
  wall_time earliest{};
  std::map<entity_ref, std::string> states = {}; // JSON
};

/// Thread-safe.
class history_watch {
public:
  struct parts {
    actors::node_pools* pools = nullptr;
    storage::rocks_store* store = nullptr;
    const views::read_models* models = nullptr;
    actors::cluster_router* routes = nullptr;
    const actors::partition_status_table* statuses = nullptr;
  };

  explicit history_watch(parts p);

  void stop() { queue_.stop(); }

  /// Once a second.
  void look();
  /// Blocks. Deletes the history of these events. It begins again at the checkpoint in force.
  void forget(const std::function<bool(event_number)>& is_meant);
  /// Blocks. `wanted` are of the plan's event.
  result<past_entities> entities_at(const views::plan_view& plan, const std::vector<entity_ref>& wanted, wall_time at);

private:
  /// With `lock_` held.
  void record();
  /// Of histories, and of their parts after a gap.
  void log_beginnings();

  parts parts_;
  std::mutex lock_;
  history::recorder recorder_;
  std::map<event_number, std::uint64_t> logged_; // the newest stretch
  actors::task_queue queue_{parts_.pools->transfers};
};

} // namespace sluice::audit
