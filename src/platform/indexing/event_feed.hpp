// Reads an event's facts in order, from every partition the event has been in.
#pragma once

#include "base/core/ids.hpp"
#include "base/core/time/time.hpp"
#include "base/storage/log_store.hpp"
#include "cluster/partition/slots.hpp"
#include "domain/model/facts.hpp"
#include "platform/rpc/sale_reports_calls.hpp"

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::indexing {

class follower;

/// One fact in the feed. `bytes` is valid only during the call to `visit`.
struct told_fact {
  log_index index = 0; // in the event's own count, which continues when the event changes partitions
  wall_time at;
  std::string_view bytes;
  std::optional<domain::fact> what; // empty: this program cannot decode the bytes
};

/// Where an event's facts are. Call `each` on a thread that may block.
struct event_feed {
  storage::log_store* store = nullptr;
  event_number event;
  partition_id partition;                   // where the event is
  log_index since = 0;                      // first entry of its stay there; 0: it has always been there
  std::vector<partition::slot_stay> before; // earlier stays, oldest first
  /// Returns `facts_page` from the leader of that partition.
  std::function<result<proto::FeedPage>(const rpc::calls::facts&)> ask_leader;
  /// Waits until the store has the facts of everything that was published so far.
  std::function<void()> catch_up = [] {};
  /// If set, its index skips the records of other events, and `each` may return an earlier index.
  follower* indexes = nullptr;
  log_index index_shift = 0; // since `since`, the event's own count is the partition's plus this

  /// Calls `visit` for each fact in order. Returns the last log index in the feed of `partition`. Throws
  /// std::runtime_error if the facts of an earlier stay cannot be read.
  log_index each(const std::function<void(const told_fact&)>& visit) const;

  /// Those after log index `after` in the event's own count, until `visit` returns false.
  void each_after(log_index after, const std::function<bool(const told_fact&)>& visit) const;

  /// Those of the earlier stays alone. Throws as `each` does.
  void each_earlier(const std::function<void(const told_fact&)>& visit) const;

private:
  // Both skip most facts up to `from`, in the event's own count.
  /// The log index at which `visit` returned false; empty if it never did.
  std::optional<log_index> scan_earlier(log_index from, const std::function<bool(const told_fact&)>& visit) const;
  log_index scan(log_index from, const std::function<bool(const told_fact&)>& visit) const;
};

/// One page of an event's facts from one partition's feed.
result<proto::FeedPage> facts_page(storage::log_store& store, const rpc::calls::facts& asked);

} // namespace sluice::indexing
