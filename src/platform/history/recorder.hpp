// Copies events' parts of a node's checkpoints and logs to its shelf, and deletes them when their time is over.
#pragma once

#include "base/storage/log_store.hpp"
#include "cluster/partition/entry_fault.hpp"
#include "platform/history/stretch.hpp"

#include <deque>
#include <set>

namespace sluice::history {

/// Unsynchronised. Keeps nothing that is not on the shelf.
class recorder {
public:
  struct wish {
    partition_id partition; // where the event is believed to be
    milliseconds kept{};
  };

  struct replica {
    log_index applied = 0;
    std::uint64_t checkpoint = 0; // in force; 0: none
    std::vector<partition::entry_fault> suspensions = {};
  };

  /// `assigned` returns the partition a group was assigned to at the founding.
  recorder(storage::log_store& store, storage::shelf& shelf, std::function<partition_id(event_number)> assigned);

  /// Call it about once a second. Returns the partitions from which it needs a newer checkpoint.
  std::set<partition_id> pass(const std::map<event_number, wish>& wishes,
                              const std::map<partition_id, replica>& replicas, wall_time now);
  void forget(event_number event);

  /// Oldest first.
  const std::map<event_number, std::deque<stretch>>& stretches() const { return stretches_; }

private:
  bool needs_stretch(event_number event, const wish& w, wall_time now) const;
  /// False: the checkpoint is too old for one of them.
  bool begin(partition_id partition, const replica& r, const std::map<event_number, milliseconds>& events);
  void copy_pieces(const storage::checkpoint_image& image, stretch& to);
  void copy_logs(const std::map<event_number, wish>& wishes, const std::map<partition_id, replica>& replicas);
  /// All of them have read the same partition equally far.
  void copy_log(std::vector<stretch*> to, log_index applied);
  void expire(const std::map<event_number, wish>& wishes, const std::map<partition_id, replica>& replicas,
              wall_time now);

  storage::log_store& store_;
  storage::shelf& shelf_;
  std::function<partition_id(event_number)> assigned_;
  std::map<event_number, std::deque<stretch>> stretches_; // none is empty
};

} // namespace sluice::history
