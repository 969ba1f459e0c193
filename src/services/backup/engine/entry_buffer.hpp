// The entries that a node's replicas have executed and the destination does not have yet, in the order of their execution.
#pragma once

#include "cluster/partition/types.hpp"
#include "sluice/backup.pb.h"

#include <deque>
#include <mutex>

namespace sluice::backup {

/// Thread-safe. A full buffer drops its entries, so that a sale never waits for the destination.
class entry_buffer {
public:
  entry_buffer(std::uint32_t partitions, std::size_t bytes_max)
      : bytes_max_{bytes_max}, added_(partitions), taken_(partitions) {}

  /// The partition's next entry is the one after `index`. 0: the node has no replica of it.
  void continue_after(partition_id partition, log_index index);
  /// Ignores entries that were added before.
  void add(partition_id partition, std::vector<partition::executed_entry> entries, wall_time now);
  /// The oldest entries, up to about this size.
  std::optional<proto::BackupLogFile> take(std::size_t bytes);

  struct summary {
    std::vector<log_index> added; // the last index of each partition
    std::uint64_t gaps = 0;       // how often entries were dropped, or a replica skipped some
    std::size_t bytes = 0;
    std::optional<wall_time> oldest;
  };

  summary summarise() const;

private:
  struct item {
    partition_id partition;
    partition::executed_entry entry;
    wall_time at;

    std::size_t bytes() const { return sizeof(item) + (entry.payload ? entry.payload->size() : 0); }
  };

  item pop();

  const std::size_t bytes_max_;
  mutable std::mutex lock_;
  std::deque<item> items_;
  std::size_t bytes_ = 0;
  std::vector<log_index> added_;
  std::vector<log_index> taken_;
  std::uint64_t gaps_ = 0;
};

} // namespace sluice::backup
