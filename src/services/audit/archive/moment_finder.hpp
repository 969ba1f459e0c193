// Finds the fact that was an event's latest at a moment, also if the event's wall time jumped and was corrected.
#pragma once

#include "base/core/ids.hpp"
#include "base/core/time/time.hpp"

#include <optional>
#include <utility>

namespace sluice::audit {

/// Takes all facts in order. If their times pass the moment more than once, the fact that is closest before it wins,
/// since the others border on a jump of the clock.
class moment_finder {
public:
  explicit moment_finder(wall_time moment) : moment_{moment} {}

  void take(log_index index, wall_time at) {
    if (at <= moment_) {
      current_ = {at, index};
      return;
    }
    best_ = closest();
    current_.reset();
  }

  /// The log index of that fact; 0: every fact is later.
  log_index found() const { return closest().value_or(fact{}).second; }

private:
  using fact = std::pair<wall_time, log_index>;

  std::optional<fact> closest() const { return best_ < current_ ? current_ : best_; }

  wall_time moment_;
  std::optional<fact> current_; // the last one taken, unless it is after the moment
  std::optional<fact> best_;
};

} // namespace sluice::audit
