// Counts durations in fixed buckets, without locks or atomic read-modify-write instructions.
#pragma once

#include "base/core/metrics.hpp"

#include <algorithm>
#include <array>
#include <atomic>
#include <chrono>
#include <cstdint>
#include <limits>
#include <string>
#include <utility>
#include <vector>

namespace sluice::metrics {

/// One thread at a time may add to it, while any thread reads.
class latency_histogram {
public:
  /// In microseconds. One more bucket has no bound.
  static constexpr std::array<std::int64_t, 14> bounds{500,       1'000,     2'500,      5'000,     10'000,
                                                       25'000,    50'000,    100'000,    250'000,   500'000,
                                                       1'000'000, 2'500'000, 10'000'000, 60'000'000};

  void observe(std::chrono::microseconds took) {
    auto us = std::max<std::int64_t>(took.count(), 0);
    std::size_t i = 0;
    while (i < bounds.size() && us > bounds[i])
      ++i;
    increase(counts_[i], 1);
    increase(sum_us_, static_cast<std::uint64_t>(us));
  }

  void add(const latency_histogram& other) {
    for (std::size_t i = 0; i < counts_.size(); ++i)
      increase(counts_[i], other.counts_[i].load(std::memory_order_relaxed));
    increase(sum_us_, other.sum_us_.load(std::memory_order_relaxed));
  }

  /// Writes nothing before the first observation, so that unused routes cost no series.
  void write(scrape& out, std::string name, std::string help, labels l) const {
    std::vector<bucket> buckets;
    std::uint64_t count = 0;
    for (std::size_t i = 0; i < counts_.size(); ++i) {
      count += counts_[i].load(std::memory_order_relaxed);
      buckets.push_back(
          {count, i < bounds.size() ? static_cast<double>(bounds[i]) / 1e6 : std::numeric_limits<double>::infinity()});
    }
    auto sum = static_cast<double>(sum_us_.load(std::memory_order_relaxed)) / 1e6;
    if (count > 0)
      out.histogram(std::move(name), std::move(help), sum, std::move(buckets), std::move(l));
  }

private:
  static void increase(std::atomic<std::uint64_t>& counter, std::uint64_t by) {
    counter.store(counter.load(std::memory_order_relaxed) + by, std::memory_order_relaxed);
  }

  std::array<std::atomic<std::uint64_t>, bounds.size() + 1> counts_{};
  std::atomic<std::uint64_t> sum_us_{0};
};

} // namespace sluice::metrics
