// Finds the people whom a partition's feed names.
#pragma once

#include "base/storage/log_store.hpp"

#include <map>
#include <set>
#include <string>

namespace sluice::privacy {

struct mentions {
  std::map<event_number, std::set<std::string>> users;
  log_index next = 0; // continue after this entry; 0: that was the whole feed
};

/// Both look at a bounded number of records after `after`. Rehearsals and the cluster's audit log do not count.
mentions find_user(storage::log_store& store, partition_id partition, log_index after, const std::string& user);
/// Without those who are erased, unless staff have typed a name or a reason for them since. A later call may find a user again.
mentions find_everybody(storage::log_store& store, partition_id partition, log_index after,
                        const std::set<event_number>& events);

} // namespace sluice::privacy
