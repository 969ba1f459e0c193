// Slots that move between partitions. A slot stays in the partition it was assigned to at the founding until it is
// moved, here from A to B:
//
//   1. A leaves:  after this entry A executes nothing for the slot. A takes a checkpoint that has all of it.
//   2. B arrives: a note from A, sent when all of A's earlier notes have arrived, so that B's notes cannot overtake
//                 them. B's leader pulls the pieces, part by part, out of a checkpoint of A.
//   3. B part:    each part is an entry in B's log, so that every replica of B adopts the same. The last part opens
//                 the slot.
//   4. A taken:   a note from B. A forgets the groups, and from then on tells others that B has them.
//
// At most one partition executes a slot at any time: B opens it after A has closed it, because notes arrive exactly
// once and in order. No central table is needed: a request goes to the slot's first partition, which passes it on.
#pragma once

#include "base/core/slot.hpp"
#include "cluster/partition/types.hpp"
#include "sluice/log_entry.pb.h"

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace sluice::partition {

/// A period in which `partition` executed a slot: its log entries [first, last].
struct slot_stay {
  partition_id partition;
  log_index first = 0;
  log_index last = 0;
};

/// A note for an entity of a slot that is still arriving.
struct waiting_note {
  entity_ref to;
  std::string body;
};

/// What a partition knows about a slot that has moved or is moving. A member's comment names the stages that use it.
struct slot_state {
  enum class stage : std::uint8_t { here, leaving, left, arriving };

  stage where = stage::here;
  partition_id peer;       // leaving, left: the partition it goes to; arriving: the one it comes from
  partition_id assigned;   // here, after a move: the partition it was assigned to at the founding
  log_index fenced = 0;    // leaving: the last entry that executed it; arriving: the same, in the peer's log
  std::string position;    // arriving: where the next part begins
  std::uint32_t moves = 0; // times the slot has moved; the partition that knows of more moves is right

  // A group's clocks continue when its slot moves: its log time and index are the partition's plus these shifts, and
  // its wall time is never below `wall_floor`. A floor that is far in the future is dropped: see `correct_floors`.
  milliseconds time_shift{};
  log_index index_shift = 0;
  wall_time wall_floor{};

  std::map<partition_id, std::uint64_t> awaits; // leaving: per receiver, the last note that must arrive first
  entry_time fenced_at;                         // leaving: the groups' time at `fenced`
  std::vector<slot_stay> stays;                 // earlier stays, oldest first
  log_index since = 0;                          // here, leaving: first entry of this stay
  std::vector<waiting_note> notes;              // arriving: delivered when the slot opens
  std::set<event_number> events;                // arriving: events of which pieces have come
  proto::SlotLuggage luggage;                   // arriving: deadlines, open effects and the like that have come
};

/// Whether the slot is between two partitions, so that neither executes it.
inline bool is_under_way(slot_state::stage where) {
  return where == slot_state::stage::leaving || where == slot_state::stage::arriving;
}

/// Owned by one partition core. Determined by the log.
class slot_table {
public:
  /// `assigned` returns the partition a group was assigned to at the founding.
  slot_table(partition_id self, std::function<partition_id(event_number)> assigned)
      : self_{self}, assigned_{std::move(assigned)} {}

  /// Whether this partition executes the group. True for group 0, the catalogue's, which is in no slot and never moves.
  bool is_here(event_number event) const;
  /// The partition to ask instead; empty while the slot is moving. Call only if `is_here` is false.
  std::optional<slot_home> home_of(event_number event) const;

  /// What this partition knows about the place of each slot that has moved or is moving.
  std::vector<slot_home> homes() const;

  // ---- the groups' own clocks ----

  entry_time time_of(event_number event, entry_time at) const;
  log_index index_of(event_number event, log_index at) const;
  /// Converts the other way: from the group's log time to this partition's.
  log_time here(event_number event, log_time of_group) const;

  /// Drops the wall floors that are far ahead of this entry, and returns their slots.
  std::set<slot_number> correct_floors(const entry_time& now);
  wall_time highest_floor() const;

  bool is_shifted(event_number event) const { return find(event) != nullptr; }

  // ---- steps ----

  slot_state* find(slot_number slot);
  const slot_state* find(slot_number slot) const;

  const slot_state* find(event_number event) const {
    return event && !states_.empty() ? find(slot_of(event)) : nullptr;
  }

  /// The slot's state. If there is none, it is created with the stage `here`.
  slot_state& at(slot_number slot) { return states_[slot]; }

  const std::map<slot_number, slot_state>& all() const { return states_; }

  std::map<slot_number, slot_state>& all() { return states_; }

  void save(proto::PartitionRecord& to) const;
  void restore(const proto::PartitionRecord& from);

private:
  partition_id self_;
  std::function<partition_id(event_number)> assigned_;
  std::map<slot_number, slot_state> states_;
};

} // namespace sluice::partition
