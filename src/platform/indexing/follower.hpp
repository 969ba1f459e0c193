// Follows the feeds of this node's replicas and keeps the projections up to date.
#pragma once

#include "actors/thread_pool.hpp"
#include "base/storage/log_store.hpp"
#include "platform/indexing/projection.hpp"

#include <atomic>
#include <map>
#include <mutex>
#include <optional>
#include <vector>

namespace sluice::indexing {

/// Thread-safe once all projections are added. The functions that write block, so call them from a task queue.
class follower {
public:
  struct parts {
    storage::log_store& feeds;
    storage::shelf& shelf;
    /// Waits until `feeds` has the records of all applied entries.
    std::function<void()> drain = [] {};
    /// The last applied entry of each partition. A partition is read only when this changes.
    std::function<std::vector<log_index>()> applied = {};
    /// Whether the sale needs nearly all CPU time at present. Called before each pass.
    std::function<bool()> is_cpu_short = [] { return false; };
  };

  using record_visitor = std::function<bool(log_index, std::string_view record)>;

  explicit follower(parts p) : parts_{std::move(p)} {}

  follower(const follower&) = delete;
  follower& operator=(const follower&) = delete;

  ~follower() { stop(); }

  /// Call before any other function. The projection must live until `stop`.
  void add(projection& p);
  /// Begins to follow the feeds. `pool` must outlive the follower.
  void start(actors::thread_pool& pool);
  void stop();

  /// Indexes what the partition's feed has, for about `budget` at most. False: there is more, as during a rebuild.
  bool catch_up(partition_id partition, milliseconds budget = milliseconds{100});

  /// Whether the projections have reached the end of all feeds within the last seconds, or are only deferred. Never blocks.
  bool is_current() const;

  /// `catch_up`, unless one that began after `asked_at` has succeeded. Readers that wait in a queue thus share one.
  bool catch_up_to(std::chrono::steady_clock::time_point asked_at, partition_id partition);

  /// For reading.
  section section_of(const projection& p, partition_id partition) const;

  /// Visits the partition's records after `after` in order, until `visit` returns false. Skips most records that have no
  /// fact of the event, and none that has one. Event 0: all records.
  void scan_event(partition_id partition, event_number event, log_index after, const record_visitor& visit);

  /// Overwrites records of the feed, which must keep their times, and updates the projections.
  void replace(partition_id partition, std::span<const storage::feed_write> rewritten);
  /// Takes the facts of records that are about to be deleted out of the projections.
  void retract(partition_id partition, std::span<const log_index> records);
  /// Runs `change` between two batches, and writes the result atomically.
  void edit(const projection& p, partition_id partition, const std::function<void(batch&)>& change);

private:
  struct cursor {
    log_index index = 0; // of the last record that was indexed; 0: none
    wall_time at{};      // of that record, since a restored cluster reuses indexes
  };

  void schedule_pass(milliseconds delay);
  bool should_defer(std::chrono::steady_clock::time_point now);
  /// Indexes one batch of each partition that has changed. True: a partition has more.
  bool pass();
  std::unique_lock<std::mutex> take_turn();

  // The caller of these has the turn.

  /// Indexes one batch. True: that was the end of the feed.
  bool step(partition_id partition);
  /// Empties the projections first if they cannot be continued.
  cursor valid_cursor(partition_id partition);
  void clear(partition_id partition);
  void note_rewritten(partition_id partition, std::span<const storage::feed_write> rewritten);
  std::string format_of(partition_id partition) const;

  parts parts_;
  std::vector<projection*> projections_;
  std::mutex next_in_turn_; // keeps a long rebuild from starving the others
  std::mutex turn_;
  std::atomic<bool> stopping_{false};
  std::atomic<bool> has_backlog_{false}; // of a partition whose last applied entry may not change
  std::atomic<std::chrono::steady_clock::time_point> caught_up_at_{};
  std::atomic<std::chrono::steady_clock::time_point> wanted_at_{}; // the last `catch_up`
  std::map<partition_id, std::chrono::steady_clock::time_point>
      complete_at_; // with the turn: when the last successful one began
  // On `queue_` only: `applied` when each partition's feed was last read to its end.
  std::vector<std::optional<log_index>> indexed_;
  std::optional<std::chrono::steady_clock::time_point> short_since_; // likewise: since when the CPU is short
  std::optional<actors::task_queue> queue_;
};

} // namespace sluice::indexing
