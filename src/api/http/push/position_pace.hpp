// How often queue streams send a new position. Each update costs a packet, so an I/O thread with too many streams, or
// too little CPU time, sends fewer to those far from the front.
#pragma once

#include "base/core/hash/hash.hpp"
#include "base/core/time/clock_source.hpp"
#include "base/core/time/time.hpp"
#include "platform/views/far_back.hpp"

#include <algorithm>
#include <chrono>
#include <cstdint>

namespace sluice::http {

using views::queue_front;

/// The time between two checks of a stream behind the front, which bounds the delay of an admission or a notice.
constexpr milliseconds back_check_every{500};

/// Chooses the interval behind the front so that passes over streams take a third of the time. Waiting for a core or
/// behind requests counts too, so positions yield to purchases when CPU time is short. Reads no clock.
class position_pace {
public:
  static constexpr milliseconds interval_min{1'000};
  static constexpr milliseconds interval_max{8'000}; // well below the silence after which a page reconnects

  /// The thread has spent this long on checking streams and writing to them.
  void add_busy(steady_time::duration busy) { busy_ += busy; }

  /// Adjusts the interval once a second.
  void tick(steady_time now) {
    auto elapsed = now - measured_from_;
    if (elapsed < std::chrono::seconds{1})
      return;
    // A change delays or releases the waiting streams at once. Steps in proportion to the interval would oscillate.
    milliseconds step{500 * (3 * busy_ - elapsed) / elapsed};
    interval_ = std::clamp(interval_ + step, interval_min, interval_max);
    measured_from_ = now;
    busy_ = {};
  }

  milliseconds back_interval() const { return interval_; }

  /// When the position that was sent at `sent` may be replaced. Behind the front, up to a quarter of the interval is
  /// taken off at random, so that the updates after a message to everybody do not stay in step.
  steady_time next_at(steady_time sent, std::uint32_t users_ahead, std::uint64_t ticket) const {
    if (users_ahead < queue_front)
      return sent + interval_min;
    auto chance = mix(ticket ^ static_cast<std::uint64_t>(sent.time_since_epoch().count())) % 256;
    return sent + std::max(interval_min, interval_ - interval_ * static_cast<std::int64_t>(chance) / 1'024);
  }

private:
  milliseconds interval_ = interval_min;
  steady_time measured_from_{};
  steady_time::duration busy_{};
};

} // namespace sluice::http
