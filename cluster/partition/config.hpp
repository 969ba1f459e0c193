// The settings of a partition replica.
#pragma once

#include "base/core/ids.hpp"
#include "base/core/time/time.hpp"
#include "cluster/partition/entity_table.hpp"
#include "cluster/raft/core.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace sluice::partition {

struct config {
  partition_id partition;
  raft::config consensus;
  std::function<partition_id(event_number)> assigned; // the partition a placement group was assigned to at the founding
  std::uint32_t founding = 1;                         // 1, plus one for each time the cluster was founded again
  std::vector<partition_id> lost;                     // partitions of which nothing was left at the latest founding
  std::string pulse;                                  // the encoded body of a pulse command
  std::function<bool(std::string_view)> is_exclusive; // of a command's body: an entry has one such for each event
  std::size_t entry_commands_max = 4096;              // upper limit; pace.hpp chooses the number
  std::chrono::microseconds linger{0};                // the longest wait for more commands; see linger.hpp
  std::size_t entry_bytes_max = 1024 * 1024;
  std::size_t command_bytes_max = 8 * 1024 * 1024; // larger ones are refused: no link to a replica would carry them
  std::size_t waiting_commands_max = 16 * 1024;    // more are refused as overloaded; the same for their bytes
  std::size_t waiting_bytes_max = 8 * 1024 * 1024;
  std::size_t checkpoint_log_bytes = 24 * 1024 * 1024; // a checkpoint begins after this much log
  log_index checkpoint_entries = 100'000;              // or after this many entries
  log_index kept_entries = 20'000;                     // log kept before a checkpoint, at most, so that a replica
  std::size_t kept_bytes = 48 * 1024 * 1024;           // that was away briefly catches up without a checkpoint
  std::size_t collect_per_turn = 64;                   // entities asked for their share at a time during a checkpoint
  milliseconds cold_start_max{5'000};                  // most log time that passes during an outage
  log_index compare_entries = 256;                     // interval of state comparisons; equal on all replicas
  std::chrono::seconds resend{1};                      // interval at which unacknowledged notes are sent again
  std::size_t notes_under_way_max = 256;               // unacknowledged notes per destination
  entity_table::limits entities;
  bool reports_executed = false;   // see outputs::executed
  std::string build;               // of this program; another build retries a faulty entry
  log_index forced_suspension = 0; // an operator's override for this entry; see fault_stage::forced
  /// The reply to a note whose event does not exist, and its recipient.
  std::function<std::optional<std::pair<event_number, std::string>>(std::string_view)> bounce;
};

} // namespace sluice::partition
