// The latest status of each partition replica on this node. Partitions publish it, so a reader never waits for one.
#pragma once

#include "cluster/partition/core.hpp"

#include <chrono>
#include <functional>
#include <mutex>
#include <optional>
#include <vector>

namespace sluice::actors {

/// Thread-safe. A partition that is slow or stuck keeps the status it published last.
class partition_status_table {
public:
  using time_point = std::chrono::steady_clock::time_point;
  using condition = std::function<bool(const partition::status&)>;
  using on_status = std::function<void(std::optional<partition::status>)>;

  static constexpr std::size_t waiters_max = 1'000;

  /// `partitions` is 0 on a node without replicas.
  explicit partition_status_table(std::size_t partitions) : statuses_(partitions) {}

  void publish(partition_id partition, const partition::status& status);

  /// Whether every partition has published a status.
  bool is_complete() const;
  /// Indexed by partition. Empty until the table is complete.
  std::vector<partition::status> all() const;
  std::optional<partition::status> of(partition_id partition) const;

  /// Calls `done` once: with the first status that meets `is_met`, which may be the current one, or with nothing if
  /// `deadline` passes or too many callers wait. Both run on the publisher's thread and must not block.
  void await(partition_id partition, condition is_met, time_point deadline, on_status done);
  /// Ends the waits whose deadline has passed.
  void expire(time_point now);

private:
  struct waiter {
    partition_id partition;
    condition is_met;
    time_point deadline;
    on_status done;
  };

  /// Removes and returns the waiters that match. The caller holds `lock_`.
  std::vector<waiter> take(const std::function<bool(const waiter&)>& matches);

  mutable std::mutex lock_;
  std::vector<std::optional<partition::status>> statuses_;
  std::size_t published_ = 0; // partitions that have a status
  std::vector<waiter> waiters_;
};

} // namespace sluice::actors
