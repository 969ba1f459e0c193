// A fault of a state machine during a log entry, and what replicas remember and tell each other about it. README.md explains
// the protocol.
#pragma once

#include "base/core/entity.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace sluice::partition {

/// The feature level from which an entry's fault suspends its event.
constexpr std::uint32_t suspension_level = 6;

/// What a fault of this entity suspends: its event, the catalogue or the ranking.
inline entity_ref unit_of(const entity_ref& entity) {
  return {entity.event, entity.event ? entity_kind::event : entity.kind, {}, {}};
}

struct entry_fault {
  log_index index = 0;
  entity_ref unit = {};
  std::string cause = {};

  bool is_same(const entry_fault& other) const { return index == other.index && unit == other.unit; }
};

/// The host stores these durably, until a checkpoint has their entries.
struct fault_record {
  static constexpr std::uint32_t attempts_max = 2;

  entry_fault fault;
  std::string build = {};     // of the program that failed
  std::uint32_t attempts = 0; // that failed with this build
  /// The replica has never completed the entry, and will not execute it before a decision is in the log.
  bool is_promised = false;
};

/// Counts the fault that ended the last process. `completed`: the replica has never completed an entry after this one.
void add_fault(std::vector<fault_record>& records, const entry_fault& fault, const std::string& build,
               log_index completed);

std::string encode_faults(const std::vector<fault_record>& records);
/// Leaves out those that the checkpoint at this index has made obsolete.
std::vector<fault_record> decode_faults(const std::string& bytes, log_index checkpoint);

/// Where a replica stands with a faulty entry. The numbers are on the wire.
enum class fault_stage : std::uint8_t {
  stalled = 0,      // and the entry must not be changed, since it may have been acknowledged
  promised = 1,     // see fault_record::is_promised
  forced = 2,       // promised, and an operator has waived the reports of voters that are down
  completed = 3,    // the replica has executed it
  checkpointed = 4, // and has dropped it from its log
};

struct fault_report {
  entry_fault fault;
  fault_stage stage{};
  log_index commit = 0; // the sender's commit index
};

} // namespace sluice::partition
