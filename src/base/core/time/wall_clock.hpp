// The wall time of this process, for code outside the state machines.
//
// In a node it is a steady clock plus an offset that node::clock_service chooses, so a jump of the machine's clock has no
// effect until the service has accepted it. In other programs it is the machine's clock.
#pragma once

#include "base/core/time/time.hpp"

#include <atomic>
#include <chrono>
#include <ctime>
#include <optional>

namespace sluice {

/// Time since boot. Unlike std::chrono::steady_clock, it includes the time during which the machine was suspended.
inline host_time boot_now() {
  timespec t{};
  ::clock_gettime(CLOCK_BOOTTIME, &t);
  return host_time{std::chrono::seconds{t.tv_sec} + std::chrono::microseconds{t.tv_nsec / 1'000}};
}

namespace wall_clock_detail {

inline constexpr auto no_offset = std::chrono::microseconds::min();
inline std::atomic<std::chrono::microseconds::rep> offset{no_offset.count()};

} // namespace wall_clock_detail

/// Makes `wall_now` return `boot_now` plus `offset`, or without an offset the machine's clock. Thread-safe.
inline void set_wall_offset(std::optional<std::chrono::microseconds> offset) {
  wall_clock_detail::offset.store(offset.value_or(wall_clock_detail::no_offset).count());
}

/// Thread-safe; costs one reading of a clock. The result goes back when the time is corrected.
inline wall_time wall_now() {
  std::chrono::microseconds offset{wall_clock_detail::offset.load()};
  if (offset == wall_clock_detail::no_offset)
    return std::chrono::floor<milliseconds>(std::chrono::system_clock::now());
  return wall_time{std::chrono::floor<milliseconds>(boot_now().time_since_epoch() + offset)};
}

} // namespace sluice
