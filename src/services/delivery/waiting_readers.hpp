// Decides when readers that have reached the end of the feed read again, and which nodes to ask for notifications.
#pragma once

#include "base/core/ids.hpp"

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <vector>

namespace sluice::delivery {

/// A pure state machine, hosted by feed_listener. While readers wait, it keeps one long poll open to each leading node,
/// shared by all readers.
class waiting_readers {
public:
  using time_point = std::chrono::steady_clock::time_point;

  /// The least time between two polls of a node, and between two wake-ups for new records. It batches the records of a
  /// busy sale.
  static constexpr std::chrono::milliseconds interval_min{15};

  struct poll {
    node_id node;
    std::optional<std::uint64_t> known; // the version in the node's last reply

    friend bool operator==(const poll&, const poll&) = default;
  };

  struct actions {
    std::vector<std::uint64_t> resume; // readers
    std::vector<poll> polls;
    std::optional<time_point> next_step; // nothing: only after the next input
  };

  /// Rises whenever a node reports new records.
  std::uint64_t changes() const { return changes_; }

  /// `changes` is its value from before the reader's last read. The reader is resumed at `deadline` at the latest.
  void park(std::uint64_t reader, std::uint64_t changes, time_point deadline);
  /// A poll has ended; without a `version` it failed.
  void replied(node_id node, std::optional<std::uint64_t> version);
  /// Call after every input, and at `next_step`.
  actions step(time_point now, const std::set<node_id>& leaders);

private:
  struct parked {
    std::uint64_t changes = 0;
    time_point deadline;
  };

  struct source {
    std::optional<std::uint64_t> version;
    bool is_polled = false;
    time_point not_before{};
  };

  std::uint64_t changes_ = 0;
  time_point wake_not_before_{};
  std::map<std::uint64_t, parked> readers_;
  std::map<node_id, source> sources_;
};

} // namespace sluice::delivery
