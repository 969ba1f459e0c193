// Tells waiting nodes that this node has written feed records.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <mutex>
#include <optional>
#include <vector>

namespace sluice::delivery {

/// Thread-safe. While nobody waits, `advance` costs two atomic operations.
class feed_version {
public:
  using on_version = std::function<void(std::uint64_t)>;

  static constexpr std::size_t waiters_max = 1'000;

  /// Called by partitions after they have submitted records.
  void advance();
  /// Calls `done` once with the current version: at once unless it is `known`, else on `advance` or `release_waiters`.
  void await(std::optional<std::uint64_t> known, on_version done);
  /// Ends all waits, changed or not.
  void release_waiters();

private:
  std::atomic<std::uint64_t> version_{0};
  std::atomic<bool> has_waiters_{false};
  std::mutex lock_;
  std::vector<on_version> waiters_;
};

} // namespace sluice::delivery
