// This node's copy of the sign-outs and revocations.
#pragma once

#include "domain/model/catalogue/revocations.hpp"

#include <atomic>
#include <mutex>
#include <shared_mutex>
#include <span>
#include <unordered_map>

namespace sluice::views {

/// Thread-safe.
class ended_access {
public:
  bool is_signed_out(std::uint64_t id) const {
    std::shared_lock lock{lock_};
    return ends_.contains(id);
  }

  void add(std::span<const domain::ended_login> logins, wall_time now) {
    std::unique_lock lock{lock_};
    for (const auto& login : logins)
      ends_.emplace(login.id, login.expires);
    ++changes_;
    if (ends_.size() < sweep_at_)
      return;
    std::erase_if(ends_, [now](const auto& entry) { return entry.second + domain::sign_out_list::margin <= now; });
    sweep_at_ = 2 * ends_.size() + sweep_min;
  }

  /// With serial 0 if there is none.
  domain::revocation revocation_of(std::uint64_t subject) const {
    std::shared_lock lock{lock_};
    auto found = revocations_.find(subject);
    return found != revocations_.end() ? found->second : domain::revocation{};
  }

  void add(std::span<const domain::revocation> revocations) {
    std::unique_lock lock{lock_};
    for (const auto& r : revocations) {
      if (auto& known = revocations_[r.subject]; known.serial < r.serial)
        known = r;
      serial_ = std::max(serial_.load(), r.serial);
    }
    ++changes_;
  }

  /// Of the latest revocation.
  std::uint32_t serial() const { return serial_; }

  std::uint32_t changes() const { return changes_; }

private:
  static constexpr std::size_t sweep_min = 1'000;

  mutable std::shared_mutex lock_;
  std::unordered_map<std::uint64_t, wall_time> ends_;
  std::size_t sweep_at_ = sweep_min;
  std::unordered_map<std::uint64_t, domain::revocation> revocations_;
  std::atomic<std::uint32_t> serial_{0};
  std::atomic<std::uint32_t> changes_{0};
};

} // namespace sluice::views
