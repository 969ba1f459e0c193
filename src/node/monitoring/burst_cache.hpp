// Bounds how often a costly value is computed when a crowd asks for it.
#pragma once

#include <algorithm>
#include <chrono>
#include <mutex>

namespace sluice::node {

/// A few calls in a row each get a new value, so that occasional callers never see an old one. A crowd gets one new value
/// every 100 ms, and shares it. Thread-safe.
template <class Value>
class burst_cache {
public:
  static constexpr std::chrono::milliseconds age_max{100};
  static constexpr unsigned burst = 4;

  template <class Compute>
  Value get(std::chrono::steady_clock::time_point now, Compute compute) {
    std::lock_guard lock{lock_};
    if (paid_until_ <= now + (burst - 1) * age_max) {
      value_ = compute();
      paid_until_ = std::max(paid_until_, now) + age_max;
    }
    return value_;
  }

private:
  std::mutex lock_;
  std::chrono::steady_clock::time_point paid_until_{}; // a token bucket: each computation adds `age_max`
  Value value_{};
};

} // namespace sluice::node
