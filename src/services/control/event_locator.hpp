// The calls between nodes that locate and move events. policy/event_mover.hpp decides each step.
#pragma once

#include "actors/cluster_router.hpp"
#include "platform/rpc/rpc_channel.hpp"
#include "services/control/policy/event_mover.hpp"

#include <functional>

namespace sluice::control {

/// Thread-safe. Calls each `done` once, from any thread.
class event_locator {
public:
  using on_located = std::function<void(const event_location&)>;
  using on_moved = std::function<void(const move_result&)>;

  /// Registers the handlers with which this node answers for the partitions that it leads.
  event_locator(actors::cluster_router& routes, rpc::rpc_channel& calls);
  event_locator(const event_locator&) = delete;
  event_locator& operator=(const event_locator&) = delete;

  /// Also corrects the router if it is wrong about the event's partition.
  void locate(event_number event, const on_located& done, int attempt = 1);
  /// Begins to move the event's slot to partition `to`, or reports the progress of a move that has begun.
  void move(event_number event, partition_id to, const on_moved& done, int attempt = 1);

private:
  actors::cluster_router& routes_;
  rpc::rpc_channel& calls_;
};

} // namespace sluice::control
