// What a restore with `--until` leaves out. It replays the backup to its end, and reads the feed after the target.
#pragma once

#include "services/backup/engine/safeguards.hpp"
#include "services/backup/opened_backup.hpp"

namespace sluice::backup {

/// In the data folder.
constexpr const char* discarded_changes_file = "discarded-changes.txt";

class discarded_changes {
public:
  /// `store` has the replay to the target. Adds a warning to `replayed` if the rest cannot be read. Both must outlive this.
  discarded_changes(opened_backup& backup, storage::log_store& store, replay_outcome& replayed,
                    std::filesystem::path scratch);

  /// Oldest first. Store them only without users, since no erasure would reach them.
  std::vector<std::string> lines(bool with_users) const;
  /// Applies the safeguards to the store, and gives it the cluster's latest settings.
  void protect();

private:
  struct change {
    event_number event;
    domain::fact record;
    std::string text;
  };

  struct restored_event {
    partition_id partition;
    domain::placed_event placed;
  };

  /// Returns the command that shares them, if the log can take it.
  std::optional<domain::share_settings> keep_latest_settings();
  void read(destination& from, const restore_source& source, std::optional<wall_time> after);

  storage::log_store& store_;
  replay_outcome& replayed_;
  std::filesystem::path scratch_; // has room for another store
  std::map<event_number, restored_event> events_;
  std::map<event_number, domain::placed_event> later_events_; // that exist at the end, and not at the target
  std::set<std::string> erased_;                              // users
  std::string latest_settings_;                               // sealed
  /// By time, partition, entry and item. A cluster's feed begins with that of its predecessor.
  std::map<std::tuple<wall_time, partition_id, log_index, int>, change> changes_;
};

} // namespace sluice::backup
