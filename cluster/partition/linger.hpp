// Whether a leader waits for more commands before it begins an entry.
#pragma once

#include "base/core/time/time.hpp"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <optional>

namespace sluice::partition {

/// An entry costs each replica a sync and several thread wake-ups, however few commands it has. Far below saturation that is
/// most of a command's cost. So while commands arrive steadily, the first one of an entry waits a little for others.
///
/// Waiting is of no use to clients that all wait for a response before their next request: it would only limit their rate.
/// Their commands arrive together, and then nothing does. So a wait counts as useful only if a command arrives in its second
/// half, and after too many useless ones nobody waits for a while.
class linger {
public:
  static constexpr std::size_t enough = 64; // commands, which need not wait for more

  /// `longest` 0: never waits.
  explicit linger(std::chrono::microseconds longest) : longest_{longest} {}

  void note_arrival(host_time now) {
    if (until_)
      is_useful_ = is_useful_ || now >= *until_ - longest_ / 2;
    else if (last_entry_ && now - *last_entry_ < 2 * longest_ && now >= paused_until_)
      until_ = now + longest_;
  }

  /// The end of the current wait, if there is one.
  std::optional<host_time> until() const { return until_; }

  /// An entry began; before `until` if it was large enough.
  void note_entry(host_time now) {
    if (until_ && now >= *until_)
      credit_ = is_useful_ ? std::min(credit_ + 2, credit_max) : credit_ - 1;
    if (credit_ == 0) {
      credit_ = credit_min;
      paused_until_ = now + pause;
    }
    until_.reset();
    is_useful_ = false;
    last_entry_ = now;
  }

private:
  static constexpr int credit_min = 2, credit_max = 16; // useless waits before a pause
  static constexpr std::chrono::seconds pause{1};

  std::chrono::microseconds longest_;
  std::optional<host_time> until_;
  std::optional<host_time> last_entry_;
  host_time paused_until_ = host_time::min();
  int credit_ = credit_min;
  bool is_useful_ = false;
};

} // namespace sluice::partition
