// Asks this node's own replicas whether they still lead. Unlike a query, a barrier is never forwarded or retried, so
// another node's answer cannot pass for one.
#pragma once

#include "actors/cluster_router.hpp"
#include "domain/model/replies.hpp"

#include <chrono>
#include <functional>
#include <map>
#include <mutex>
#include <variant>

namespace sluice::rpc {

/// Thread-safe. To be made before any request goes through the router.
class read_barriers final : public actors::answer_port {
public:
  using on_reply = std::function<void(const domain::reply&)>;
  /// An event, or a partition with whichever events it has.
  using scope = std::variant<event_number, partition_id>;

  explicit read_barriers(actors::cluster_router& routes) : routes_{routes}, port_{routes.add_port(*this)} {}

  /// Calls `done` once. With `domain::done`, a majority has confirmed after this call that this node leads the scope, and
  /// it has executed every entry that was committed before.
  void confirm(scope of, on_reply done);

  /// Fails those that wait for too long. To be called several times a second.
  /// Returns whether any barrier is still open.
  bool tick(std::chrono::steady_clock::time_point now);

  void take(std::vector<partition::answer_out> answers, std::vector<partition::refusal_out> refusals) override;

private:
  struct waiting {
    std::chrono::steady_clock::time_point deadline;
    on_reply done;
  };

  void finish(std::uint64_t number, bool is_confirmed);

  actors::cluster_router& routes_;
  std::uint8_t port_;
  std::mutex lock_;
  std::map<std::uint64_t, waiting> waiting_; // oldest first
  std::uint64_t last_number_ = 0;
};

} // namespace sluice::rpc
