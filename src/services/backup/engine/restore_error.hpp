// Why a backup cannot be restored as requested.
#pragma once

#include "base/core/time/time.hpp"

#include <optional>
#include <stdexcept>
#include <string>

namespace sluice::backup {

struct restore_error : std::runtime_error {
  explicit restore_error(const std::string& why, std::optional<wall_time> until = {})
      : std::runtime_error{why}, possible_until{until} {}

  /// For a wrong key, time, cluster or program, which says nothing about the backup.
  static restore_error of_request(const std::string& why, std::optional<wall_time> until = {}) {
    restore_error e{why, until};
    e.is_of_request = true;
    return e;
  }

  std::optional<wall_time> possible_until; // the nearest time that can be restored instead
  bool is_of_request = false;
};

/// Throws if this program cannot execute data of this feature level.
void check_level(std::uint32_t level);

} // namespace sluice::backup
