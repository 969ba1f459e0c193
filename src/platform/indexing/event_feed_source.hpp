// Finds the feed records of events that this node leads, and serves the records of its partitions to other nodes.
#pragma once

#include "actors/node_pools.hpp"
#include "actors/partition_status_table.hpp"
#include "base/storage/log_writer.hpp"
#include "platform/indexing/event_feed.hpp"
#include "platform/rpc/on_text.hpp"
#include "platform/rpc/rpc_channel.hpp"

namespace sluice::indexing {

/// Answers the call `facts`. Thread-safe.
class event_feed_source {
public:
  struct parts {
    storage::log_store& store;
    storage::log_writer& log;
    actors::cluster_router& routes;
    actors::partition_status_table& statuses;
    rpc::rpc_channel& calls;
    actors::node_pools& pools;
  };

  using reader = std::function<result<std::string>(const event_feed&)>;

  explicit event_feed_source(const parts& p);

  /// Passes on nothing unless this node leads the event: only its leader knows for certain where it has been. `done`
  /// must not block.
  void find(event_number event, std::function<void(std::optional<event_feed>)> done) const;
  /// Runs `read`, which may block, and passes its result to `done`. Reads run one at a time.
  void read(event_number event, reader read, rpc::on_text done) const;

private:
  parts parts_;
};

} // namespace sluice::indexing
