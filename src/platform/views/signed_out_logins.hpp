// This node's copy of the logins that were signed out.
#pragma once

#include "domain/catalogue/sign_outs.hpp"

#include <mutex>
#include <shared_mutex>
#include <span>
#include <unordered_map>

namespace sluice::views {

/// Thread-safe.
class signed_out_logins {
public:
  bool contains(std::uint64_t id) const {
    std::shared_lock lock{lock_};
    return ends_.contains(id);
  }

  void add(std::span<const domain::ended_login> logins, wall_time now) {
    std::unique_lock lock{lock_};
    for (const auto& login : logins)
      ends_.emplace(login.id, login.expires);
    if (ends_.size() < sweep_at_)
      return;
    std::erase_if(ends_, [now](const auto& entry) { return entry.second + domain::sign_out_list::margin <= now; });
    sweep_at_ = 2 * ends_.size() + sweep_min;
  }

private:
  static constexpr std::size_t sweep_min = 1'000;

  mutable std::shared_mutex lock_;
  std::unordered_map<std::uint64_t, wall_time> ends_;
  std::size_t sweep_at_ = sweep_min;
};

} // namespace sluice::views
