// Fills a store from a continuous backup: loads the base backups, and executes the log after them.
#pragma once

#include "base/storage/log_store.hpp"
#include "domain/model/publications.hpp"
#include "services/backup/engine/restore_source.hpp"

namespace sluice::backup {

struct replay_outcome {
  wall_time reached{};
  /// The backup was up to date, and all of it was used: only the cluster's last second or so is missing.
  bool is_complete = false;
  bool is_behind = false;         // the cluster ran on after the log of some partition ends
  std::vector<log_index> indexes; // the last entry of the backup that each partition has executed
  std::uint64_t entries = 0;      // after the base backups
  std::size_t repeated_erasures = 0;
  std::size_t discarded = 0; // changes after the target; a restore counts them
  std::string cluster_key;
  domain::catalogue_update catalogue;
  log_index catalogue_index = 0;   // with the repeated commands
  std::vector<std::string> damage; // unreadable files whose content was not needed, or is in other files
  std::vector<std::string> warnings;
};

/// As of the checkpoint of partition 0.
domain::catalogue_update stored_catalogue(storage::log_store& store, const entry_time& now);

/// Leaves a checkpoint of each partition, whose only voter is node 1. It changes nothing at the destination, and can be repeated
/// on the same store. Throws restore_error and destination_error.
replay_outcome replay_backup(destination& from, const restore_source& source, storage::log_store& into);

} // namespace sluice::backup
