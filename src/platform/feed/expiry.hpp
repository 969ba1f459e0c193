// Which records of a partition's feed can be deleted. The last of each run stays, without its facts: a reader whose offset is
// before it learns that something is gone.
#pragma once

#include "base/core/time/time.hpp"
#include "base/storage/log_store.hpp"

namespace sluice::feed {

/// To be written in this order.
struct expired {
  std::vector<storage::feed_write> emptied;
  std::vector<log_index> dropped; // ascending
  std::size_t cleared = 0;        // how many of both still had facts
  log_index last = 0;             // that was looked at
};

/// Looks at up to 16 MiB of records behind `after` that are older than `before`. One goes if all its events are gone.
/// Records dated after `now` stay, and do not hold back the ones behind them.
expired find_expired(storage::log_store& store, partition_id partition, log_index after, wall_time before,
                     wall_time now, const std::function<bool(event_number)>& is_gone);

} // namespace sluice::feed
