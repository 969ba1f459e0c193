// Makes one feed of the partitions' pages: each event's facts in order, also where the event moved between them.
#pragma once

#include "platform/feed/page.hpp"

#include <functional>
#include <map>
#include <string_view>

namespace sluice::feed {

/// Where a fact is. It never changes, and no other fact has the same, not after a restore either.
struct fact_id {
  partition_id partition;
  log_index index = 0;
  std::uint32_t item = 0;
  wall_time at{}; // of the record

  friend auto operator<=>(const fact_id&, const fact_id&) = default;
};

struct found_fact {
  fact_id id;
  event_number event;
  log_index version = 0; // the log index in the event's own count
  wall_time at{};
  std::string_view bytes; // valid during the visit; empty: the record is damaged
};

enum class verdict : std::uint8_t {
  go_on,
  enough,  // this fact is read, and is the last one
  not_yet, // it is not read, and its partition waits behind it
};

/// Of the partitions whose leaders answered.
using pages = std::map<partition_id, page>;

/// Visits the facts of the partitions that are `mine`, oldest first; during a visit `offset` is just behind the fact. The first
/// facts of an event in a new partition wait until its earlier partition is read: by this reader, or by whoever `offset` stands
/// for there. True: more can be read at once.
bool merge(const pages& all, feed_offset& offset, const std::function<bool(partition_id)>& mine,
           const std::function<verdict(const found_fact&)>& visit);

/// Calls `visit` with one fact of the record, if it has it.
void visit_one(const record& in, const fact_id& id, const std::function<void(const found_fact&)>& visit);

} // namespace sluice::feed
