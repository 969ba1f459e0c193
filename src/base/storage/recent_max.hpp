// The largest value of the last minute or two. Reading it changes nothing.
#pragma once

#include <algorithm>
#include <array>
#include <atomic>
#include <cstdint>

namespace sluice::storage {

/// `add` on one thread, `get` on any. Minutes are counted by the caller.
class recent_max {
public:
  void add(std::uint64_t value, std::uint64_t minute) {
    auto& s = slots_[minute % 2];
    if (s.minute != minute) {
      s.value = 0;
      s.minute = minute;
    }
    if (value > s.value)
      s.value = value;
  }

  std::uint64_t get(std::uint64_t minute) const {
    std::uint64_t most = 0;
    for (const auto& s : slots_)
      if (s.minute + 1 >= minute)
        most = std::max(most, s.value.load());
    return most;
  }

private:
  struct slot {
    std::atomic<std::uint64_t> minute{0};
    std::atomic<std::uint64_t> value{0};
  };

  std::array<slot, 2> slots_;
};

} // namespace sluice::storage
