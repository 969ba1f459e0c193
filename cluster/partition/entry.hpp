// One entry of a partition's log: the commands that arrived while earlier entries were being written.
#pragma once

#include "cluster/partition/types.hpp"

#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

namespace sluice::partition {

/// A command read back from the log.
struct logged_command {
  entity_ref to;
  origin from;
  std::string_view body; // valid while `log_entry::owner` lives
  std::optional<note_source> note;
  std::optional<note_source> ack;
  bool is_step = false;
};

struct log_entry {
  entry_time now;
  std::vector<logged_command> commands;
  std::shared_ptr<const void> owner;
  std::vector<entry_fault> suspends = {};
};

std::string encode_entry(const entry_time& now, const std::vector<proposal>& proposals);

/// The `PeerItem` that takes commands to their partition's leader.
std::string encode_forwarded(partition_id to, const std::vector<proposal>& proposals,
                             std::span<const std::string> request_ids);

/// The decision to suspend events from an earlier entry on. Appended to the bytes of that entry, it becomes a part of it.
std::string encode_decision(const std::vector<entry_fault>& suspends);
bool is_decision(std::string_view bytes);

/// The step that ends a suspension, for the partition's leader.
proposal release_of(const entry_fault& suspended);

/// Empty if this version cannot read the bytes. That is fatal, since no entry may be skipped.
std::optional<log_entry> decode_entry(std::shared_ptr<const std::string> bytes);

inline std::optional<log_entry> decode_entry(std::string bytes) {
  return decode_entry(std::make_shared<const std::string>(std::move(bytes)));
}

} // namespace sluice::partition
