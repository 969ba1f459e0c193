// A stretch of one partition's feed, as its leader hands it to a reader on any node.
#pragma once

#include "base/core/feed_offset.hpp"
#include "base/storage/log_store.hpp"
#include "cluster/partition/slots.hpp"

#include <map>
#include <string>
#include <vector>

namespace sluice::feed {

struct page_request {
  partition_id partition;
  feed_position after;         // without an index: after everything up to its time
  std::uint32_t bytes_max = 0; // the record that exceeds it is the last one

  static void fields(auto& m, auto& f) {
    f(1, m.partition);
    feed_position::fields(m.after, f);
    f(5, m.bytes_max);
  }
};

/// The facts of one log entry.
struct record {
  log_index index = 0;
  wall_time at{};
  std::string facts; // a FeedRecord

  static void fields(auto& m, auto& f) { f(1, m.index)(2, m.at).bytes(3, m.facts); }
};

/// A partition executed a slot in its log entries [first, last].
struct stay {
  partition_id partition;
  log_index first = 0;
  log_index last = 0;

  static void fields(auto& m, auto& f) { f(1, m.partition)(2, m.first)(3, m.last); }
};

/// What a partition knows of a slot that has moved.
struct slot_history {
  std::uint32_t moves = 0; // that are complete
  std::vector<stay> stays; // all of them, oldest first; empty unless the partition has the slot

  static void fields(auto& m, auto& f) { f(2, m.moves)(3, m.stays); }
};

struct page {
  feed_position after;         // as asked for, or the last record up to its time where the feed has no such position
  std::vector<record> records; // from the first that has unread facts
  log_index applied = 0;       // the partition's last entry
  log_index next = 0;          // of the first record that did not fit; 0: there is none
  std::map<slot_number, slot_history> slots;

  static void fields(auto& m, auto& f) {
    feed_position::fields(m.after, f);
    f(5, m.records)(6, m.applied)(7, m.next)(8, m.slots);
  }
};

/// A position beyond the log is from before a recovery, or from this leader's successor. The search by time is right only for the
/// first: if the successor's clock is behind, it would repeat records.
inline bool needs_current_leader(const page_request& asked, log_index applied) {
  return asked.after.index > applied;
}

/// The part that a partition's core knows, as of entry `applied`.
page begin_page(partition_id partition, const partition::slot_table& slots, log_index applied);

/// Adds the records. The store must have the facts of all entries up to `p.applied`.
void fill_page(page& p, storage::log_store& store, const page_request& asked);

} // namespace sluice::feed
