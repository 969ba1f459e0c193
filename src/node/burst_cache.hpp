// Bounds how often a costly value is computed when a crowd asks for it.
#pragma once

#include <chrono>
#include <mutex>

namespace sluice::node {

/// The first few calls in each 100 ms get a new value, so that occasional callers never see an old one. The others share
/// the last of those. Thread-safe.
template <class Value>
class burst_cache {
public:
  static constexpr std::chrono::milliseconds window{100};
  static constexpr unsigned computed_max = 4;

  template <class Compute>
  Value get(std::chrono::steady_clock::time_point now, Compute compute) {
    std::lock_guard lock{lock_};
    if (now >= window_ends_) {
      window_ends_ = now + window;
      computed_ = 0;
    }
    if (computed_ < computed_max) {
      value_ = compute();
      ++computed_;
    }
    return value_;
  }

private:
  std::mutex lock_;
  std::chrono::steady_clock::time_point window_ends_{};
  unsigned computed_ = 0;
  Value value_{};
};

} // namespace sluice::node
