// Decides when a scheduled backup is due or overdue, and which old ones are deleted.
#pragma once

#include "base/core/time/time.hpp"

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

namespace sluice::control {

/// A complete backup of this cluster in the node's folder.
struct stored_backup {
  std::string id{};
  wall_time created_at{};
  bool is_scheduled = false; // otherwise an operator made it
};

/// When the latest backup was made. One from the future, made under a wrong clock, does not count.
std::optional<wall_time> latest_backup(const std::vector<stored_backup>& all, wall_time now);

/// The scheduled backups beyond the `keep` newest. `just_made` is always among those kept.
std::vector<std::string> expired_backups(std::vector<stored_backup> all, std::size_t keep,
                                         const std::string& just_made);

class backup_schedule {
public:
  /// `started`: of the node.
  backup_schedule(milliseconds interval, wall_time started) : interval_{interval}, started_{started} {}

  bool is_due(std::optional<wall_time> latest, wall_time now) const;
  /// Late by half an interval, but by no less than 5 s and no more than an hour.
  bool is_overdue(std::optional<wall_time> latest, wall_time now) const;

  /// Delays the next attempt.
  void note_failure(wall_time now);

  void note_success() { retry_after_ = {}; }

private:
  milliseconds interval_;
  wall_time started_;
  wall_time failed_at_{};
  milliseconds retry_after_{0};
};

} // namespace sluice::control
