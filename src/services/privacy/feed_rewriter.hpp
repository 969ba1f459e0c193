// Carries out the `users_erased` records of one replica's feed.
//
// The feed is its own list of work: a record that still has names is not done. Records are rewritten in order and the
// `users_erased` record last, so any copy of the feed, after a crash or in a snapshot or backup, has either the work or its result.
#pragma once

#include "base/storage/log_store.hpp"
#include "domain/model/facts.hpp"

#include <functional>
#include <map>
#include <string>
#include <vector>

namespace sluice::privacy {

struct feed_access {
  storage::log_store& store;
  partition_id partition;
  /// Overwrites records. A crash may undo calls, but only the newest ones.
  std::function<void(const std::vector<storage::feed_write>&)> write;
  /// See order_secrets::mark_of.
  std::function<std::string(event_number, const domain::user_joined&)> mark_of;
  std::function<bool()> is_stopping = [] { return false; };
};

struct rewritten_feed {
  std::map<event_number, std::uint32_t> rounds; // of each event's latest erasure, whichever replica carried it out
  std::size_t records = 0;                      // that were changed
  bool is_complete = false;                     // false: it was stopped
};

/// `checkpoint`: the index of the checkpoint in force. Later entries are executed again after a restart, and would write their
/// records anew, so their erasures wait.
rewritten_feed rewrite_feed(const feed_access& feed, log_index checkpoint);

} // namespace sluice::privacy
