// When this node last heard of the people in one line: by polls, streams, heartbeats and joins.
#pragma once

#include "base/core/ids.hpp"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <mutex>
#include <span>
#include <string>
#include <vector>

namespace sluice::views {

/// How long somebody has been silent, in one byte: by the second at first, then by the minute.
struct silence {
  static constexpr int exact = 200;
  static constexpr int step = 64;

  static unsigned char code(std::int32_t seconds) {
    auto beyond = (seconds - exact) / step;
    return static_cast<unsigned char>(seconds < exact ? std::max(seconds, 0) : std::min(exact + beyond, 255));
  }

  static std::uint32_t seconds(unsigned char code) {
    return static_cast<std::uint32_t>(code < exact ? code : exact + (code - exact) * step);
  }
};

/// Four bytes a ticket. Thread-safe.
class life_signs {
public:
  using clock = std::chrono::steady_clock;

  /// New tickets up to this one: their owners were heard of just now, here or on another node. After a start this counts for
  /// all there are, so that nobody is taken for silent because the node was.
  void born(ticket_number last, clock::time_point now) {
    std::lock_guard lock{lock_};
    if (last.value >= heard_.size())
      heard_.resize(last.value + std::size_t{1}, seconds(now));
  }

  void forget_all() {
    std::lock_guard lock{lock_};
    heard_.clear();
  }

  void heard(ticket_number t, clock::time_point now) { heard_all({&t, 1}, now); }

  void heard_all(std::span<const ticket_number> tickets, clock::time_point now) {
    std::lock_guard lock{lock_};
    for (auto t : tickets)
      if (t.value < heard_.size())
        heard_[t.value] = seconds(now);
  }

  /// For each ticket from `first` to `last` a byte: how long its owner has been silent.
  std::string silence_of(ticket_number first, ticket_number last, clock::time_point now) const {
    std::string ages(last.value - first.value + std::size_t{1}, '\xFF');
    std::lock_guard lock{lock_};
    for (auto t = first.value; t <= last.value && t < heard_.size(); ++t)
      ages[t - first.value] = static_cast<char>(silence::code(seconds(now) - heard_[t]));
    return ages;
  }

private:
  static std::int32_t seconds(clock::time_point at) {
    return static_cast<std::int32_t>(std::chrono::duration_cast<std::chrono::seconds>(at.time_since_epoch()).count());
  }

  mutable std::mutex lock_;
  std::vector<std::int32_t> heard_; // by ticket
};

} // namespace sluice::views
