// Transfers checkpoints between nodes: sends parts of this node's to peers that ask, and pulls those that replicas here
// need. The receiver sets the pace: it asks for one part per partition at a time, and again if a part is lost.
#pragma once

#include "actors/thread_pool.hpp"
#include "base/storage/log_store.hpp"
#include "base/storage/snapshot_source.hpp"
#include "cluster/partition/core.hpp"

#include <functional>
#include <map>
#include <mutex>
#include <set>
#include <string>

namespace sluice::proto {
class PullPart;
class SnapshotPart;
} // namespace sluice::proto

namespace sluice::actors {

/// Thread-safe. Reads and writes checkpoints on two task queues.
class snapshot_transfer {
public:
  static constexpr std::size_t pulls_max = 4; // partitions pulled at a time; the others wait

  /// May be called with the lock held: must not block or call back.
  struct hooks {
    std::function<bool(node_id, const std::string& item)> send;
    std::function<void(partition_id, partition::fetched)> fetched;
    std::function<void(partition_id, std::uint64_t checkpoint)> given_up; // its pieces can be deleted
    std::function<host_time()> now;
  };

  snapshot_transfer(storage::log_store& store, thread_pool& pool, hooks how);

  // ---- pulling ----

  /// Pulls a checkpoint for a replica here. Replaces an earlier pull of the same partition.
  void fetch(partition_id partition, const partition::fetch_out& what);
  /// The log has recorded checkpoint number `attempt`: its pieces may be written. A pull waits for that.
  void begun(partition_id partition, std::uint64_t attempt);
  void got(node_id from, const proto::SnapshotPart& part);
  /// Asks again for lost parts, and gives up pulls without progress for 10 s. Call it several times a second.
  void tick();

  // ---- giving ----

  void asked(node_id from, const proto::PullPart& pull);
  /// Reads a part for somebody other than a replica, such as a backup. `reader` identifies the caller. Calls `done`
  /// with an encoded SnapshotPart, or with an empty text when too many others are being served: ask again later.
  void read(node_id reader, const proto::PullPart& pull, std::function<void(std::string)> done);

  void stop();

  struct figures {
    std::uint64_t parts_given = 0;
    std::uint64_t parts_taken = 0;
    std::uint64_t bytes_taken = 0; // compressed, as sent
    std::uint64_t pulled = 0;      // complete checkpoints
    std::uint64_t failed = 0;
    std::uint64_t pulling = 0; // in progress
  };

  figures count() const;

private:
  struct pull {
    std::uint64_t id = 0;
    partition::fetch_out what;
    bool begun = false;
    bool active = false;
    bool applying = false;
    std::string position;
    std::string record;
    host_time asked_at{};
    host_time progress_at{};
  };

  void activate_some();
  void ask(partition_id partition, pull& p);
  void tell_done(partition_id partition, const pull& p);
  void apply(partition_id partition, std::uint64_t id, const proto::SnapshotPart& part);
  /// Ends a pull. `why` it failed; empty: it succeeded.
  void end(partition_id partition, const char* why);
  void give(node_id from, const proto::PullPart& pull);
  bool fill(node_id from, const proto::PullPart& pull, proto::SnapshotPart& out);

  storage::log_store& store_;
  hooks how_;
  storage::snapshot_source source_;
  mutable std::mutex lock_;
  std::map<partition_id, pull> pulls_;
  std::map<partition_id, std::uint64_t> begun_;
  std::uint64_t next_id_ = 1;
  figures figures_;
  task_queue giver_;
  task_queue taker_;
};

} // namespace sluice::actors
