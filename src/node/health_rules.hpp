// A node's readiness and warnings, as pure functions of what it observes. Anyone may read /readyz, so the texts contain
// no customer data.
#pragma once

#include "node/disk_pressure.hpp"

#include <cstdint>
#include <set>
#include <string>
#include <vector>

namespace sluice::node {

struct unloaded_event {
  std::string slug;
  std::uint32_t partition = 0;
};

struct readiness_observation {
  bool is_removed = false;
  bool is_stopping = false;
  bool has_served = false; // the node has been ready before
  bool are_replicas_starting = false;
  bool has_keys = false;
  bool awaits_comparison = false; // of restored data with the payment provider
  bool is_first_start = false;    // the node belonged to no cluster when it started
  std::vector<bool> has_leader;   // by partition
  /// The partitions that have had no leader for longer than an election takes.
  std::set<std::uint32_t> leaderless;
  std::vector<unloaded_event> unloaded_events;
};

/// Empty: the node is ready.
std::vector<std::string> reasons_not_ready(const readiness_observation& o);

/// Whether all partitions and events are available, apart from those that are leaderless for long.
bool is_loaded(const readiness_observation& o);

struct sale_observation {
  std::string id;
  std::uint64_t payments_stuck = 0;
  bool has_mismatches = false;
  bool has_stopped_blocks = false;
  bool is_before_opening = false;
  std::string warm_up_failure; // empty: none
  bool requires_warm_up = false;
};

struct warning_observation {
  std::vector<std::string> certificate_warnings;
  std::vector<std::string> consumer_warnings;
  std::vector<sale_observation> sales;
  std::vector<std::string> unreachable_nodes;
  std::vector<std::string> rejected_nodes; // each with the reason
  bool is_memory_full = false;
  std::uint64_t disk_free = 0; // in bytes
  disk_pressure disk;
};

std::vector<std::string> warnings_for(const warning_observation& o);

} // namespace sluice::node
