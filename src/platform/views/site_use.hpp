// Visits that the site behind an event's gate has used or ended, until the event is told.
#pragma once

#include "base/core/ids.hpp"

#include <algorithm>
#include <bit>
#include <chrono>
#include <cstdint>
#include <mutex>
#include <utility>
#include <vector>

namespace sluice::views {

/// The time between two reports of the visits that used the site. Each use is reported twice, so a visit outlasts its
/// timeout by one to two of these.
inline std::chrono::seconds visit_report_interval(std::uint32_t active_ttl_seconds) {
  return std::chrono::seconds{std::max(active_ttl_seconds / 10, 1u)};
}

/// A bit a ticket. Thread-safe.
class site_use {
public:
  void used(ticket_number t) {
    std::lock_guard lock{lock_};
    if (t.value / 64 >= now_.size())
      now_.resize(t.value / 64 + 1);
    now_[t.value / 64] |= 1ull << t.value % 64;
  }

  /// Everybody since the call before the last one: what was told once may have been lost.
  std::vector<ticket_number> take() {
    std::vector<ticket_number> tickets;
    std::lock_guard lock{lock_};
    before_.resize(std::max(before_.size(), now_.size()));
    for (std::size_t word = 0; word < before_.size(); ++word)
      for (auto bits = before_[word] | (word < now_.size() ? now_[word] : 0); bits != 0; bits &= bits - 1)
        tickets.push_back({static_cast<std::uint32_t>(word * 64 + static_cast<std::size_t>(std::countr_zero(bits)))});
    before_ = std::exchange(now_, {});
    return tickets;
  }

private:
  std::mutex lock_;
  std::vector<std::uint64_t> now_;
  std::vector<std::uint64_t> before_;
};

} // namespace sluice::views
