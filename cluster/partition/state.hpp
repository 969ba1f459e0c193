// What the log alone determines about a partition, apart from its entities' own states. Each checkpoint carries it.
#pragma once

#include "cluster/partition/deadline_index.hpp"
#include "cluster/partition/outbox.hpp"
#include "cluster/partition/slots.hpp"
#include "cluster/partition/types.hpp"

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace sluice::partition {

struct suspension {
  entry_fault fault;
  log_time since{};
  std::vector<waiting_note> notes = {}; // delivered after the release
};

/// Owned by one partition core.
struct state {
  /// `assigned` returns the partition a group was assigned to at the founding.
  state(partition_id self, const std::function<partition_id(event_number)>& assigned) : slots{self, assigned} {}

  log_index applied = 0;
  log_term applied_term = 0;  // of the entry at `applied`
  entry_time last;            // the last entry's stamps
  log_index wall_fell_at = 0; // the latest entry whose wall time was below its predecessor's; 0: none
  std::uint64_t state_hash = 0;
  deadline_index deadlines;
  std::map<std::pair<entity_ref, std::string>, std::string> open_effects; // by entity and key
  outbox sent;                                                            // notes to other partitions
  inbox received;                                                         // and from them
  std::set<entity_ref> roster;                                            // entities that publish: all but sessions
  slot_table slots;                                                       // those that have moved or are moving
  std::uint32_t founding = 1;                                             // see config::founding
  std::set<event_number> ended_groups; // removed events: numbers are never reused, commands for them are dropped
  std::map<entity_ref, suspension> suspensions; // by unit_of

  /// Whether the entry at `index` omits the entity's commands. The cluster cannot work without the catalogue, which therefore
  /// misses only the entry in which it failed.
  bool is_suspended(const entity_ref& entity, log_index index) const;
  bool has_suspended_event(slot_number slot) const;

  /// Whether the event was executed here and has not been forgotten.
  bool knows(event_number event) const {
    return event == consumers_group ? roster.contains(entity_ref::of_consumers())
                                    : roster.contains(entity_ref::of_event(event));
  }

  /// The events of the slot that this partition knows of.
  std::set<event_number> events_of(slot_number slot) const;

  /// Takes the stamps of the entry that begins. Where wall time jumps, entities with a schedule get a pulse.
  void advance(log_index index, const entry_time& now);

  /// The highest event number ever executed here.
  event_number last_event() const;

  /// The group ended or moved away.
  void forget(event_number event);

  std::string encode() const;
  /// False: the bytes are no state.
  bool decode(const std::string& bytes);
};

} // namespace sluice::partition
