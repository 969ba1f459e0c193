// How often a queue stream sends a new position. Each update costs a packet, and far from the front it matters little.
#pragma once

#include <chrono>
#include <cstdint>

namespace sluice::http {

/// With fewer people ahead, a position is sent every second and an admission at the hub's next tick.
constexpr std::uint32_t queue_front = 1'000;

/// The time between two checks of a stream behind the front, which bounds the delay of an admission or a notice.
constexpr std::chrono::milliseconds back_check_every{500};

/// When the position that was sent at `sent` may be replaced. Behind the front, each queue number has its own moments, so
/// that an event which reaches everybody at once does not put all later updates in step.
constexpr std::chrono::steady_clock::time_point next_position_at(std::chrono::steady_clock::time_point sent,
                                                                 std::uint32_t users_ahead, std::uint64_t ticket) {
  using std::chrono::milliseconds;
  if (users_ahead < queue_front)
    return sent + milliseconds{1'000};
  const milliseconds every{users_ahead < 10 * queue_front ? 2'000 : 5'000};
  const milliseconds offset{static_cast<std::int64_t>(ticket % 100) * 100};
  return sent + every - (sent.time_since_epoch() + offset) % every;
}

} // namespace sluice::http
