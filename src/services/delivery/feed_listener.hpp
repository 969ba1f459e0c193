// Wakes readers of the feed when a leading node has written records. An actor hosts the decisions of waiting_readers.
#pragma once

#include "platform/rpc/rpc_channel.hpp"

#include <caf/fwd.hpp>

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>

namespace sluice::delivery {

/// Thread-safe.
class feed_listener {
public:
  /// `system` must outlive the calls that are open through `calls`.
  feed_listener(caf::actor_system& system, rpc::rpc_channel& calls, const actors::cluster_router& routes);
  ~feed_listener();

  /// Take this value before reading, and pass it to `await`: records written in between are then not missed.
  std::uint64_t changes() const;
  /// Calls `resume` once there may be new records, or at `deadline`. It runs in the actor and must not block.
  void await(std::uint64_t changes, std::chrono::steady_clock::time_point deadline, std::function<void()> resume);
  /// Drops the waiting readers. No `resume` runs after this call.
  void stop();

  struct shared_state;

private:
  struct handle;

  std::shared_ptr<shared_state> shared_;
  std::unique_ptr<handle> handle_;
};

} // namespace sluice::delivery
