// Which clients use each visit, so that a published pass does not admit everybody.
#pragma once

#include "base/core/ids.hpp"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <map>
#include <mutex>
#include <vector>

namespace sluice::views {

/// For one event on one node. Holds only the visits that were used lately. Reads no clock. Thread-safe.
class pass_users {
public:
  using time_point = std::chrono::steady_clock::time_point;

  /// Enough for one person's change of network, both IP versions and a download manager.
  static constexpr std::size_t clients_max = 8;
  /// A client that is silent for this long makes room for another.
  static constexpr std::chrono::minutes remembered{2};

  /// Records that `client`, a hash of its address and User-Agent, uses the visit. False: too many others do.
  bool admit(ticket_number visit, std::uint64_t client, time_point now) {
    auto is_silent = [now](const user& u) { return now >= u.seen + remembered; };
    std::lock_guard lock{lock_};
    if (now >= next_sweep_) {
      next_sweep_ = now + remembered;
      std::erase_if(users_, [&](const auto& v) { return std::all_of(v.second.begin(), v.second.end(), is_silent); });
    }
    auto& users = users_[visit];
    std::erase_if(users, [&](const user& u) { return u.client == client || is_silent(u); });
    if (users.size() >= clients_max)
      return false;
    users.push_back({client, now});
    return true;
  }

private:
  struct user {
    std::uint64_t client = 0;
    time_point seen{};
  };

  std::mutex lock_;
  std::map<ticket_number, std::vector<user>> users_;
  time_point next_sweep_{};
};

} // namespace sluice::views
