// Looks after sales that are over: archives closed events, and frees the disk of what deleted ones left.
#pragma once

#include "actors/node_pools.hpp"
#include "base/storage/rocks_store.hpp"
#include "platform/indexing/event_feed_source.hpp"
#include "platform/views/read_models.hpp"

#include <map>
#include <set>

namespace sluice::rpc {
class command_port;
} // namespace sluice::rpc

namespace sluice::audit {

/// Thread-safe.
class housekeeping {
public:
  struct parts {
    actors::node_pools* pools = nullptr;
    storage::rocks_store* store = nullptr;
    const views::read_models* models = nullptr;
    rpc::command_port* commands = nullptr;
    std::uint32_t partitions = 0;
    std::chrono::seconds retention{}; // 0: facts never expire
    std::function<bool(event_number)> leads;
    const indexing::event_feed_source* feeds = nullptr;
    std::function<void(partition_id, const std::vector<log_index>&)> before_expiry;
  };

  explicit housekeeping(parts p) : parts_{std::move(p)} {}

  void stop();
  /// Once a second.
  void look();

private:
  using clock = std::chrono::steady_clock;

  void archive_closed();
  /// Blocks. False: the archive could not be brought up to date.
  bool update_archive(event_number event);
  void note_deleted();
  void expire_facts();

  parts parts_;
  std::atomic<bool> stopping_{false};
  // On `queue_` only:
  std::map<event_number, std::optional<clock::time_point>> on_sale_; // were seen open; when first seen closed
  std::set<event_number> deleted_;
  std::shared_ptr<const domain::catalogue_update> noted_; // the one that `deleted_` was taken from
  std::map<partition_id, log_index> expired_to_;
  clock::time_point expires_next_{};
  actors::task_queue queue_{parts_.pools->background};
};

} // namespace sluice::audit
