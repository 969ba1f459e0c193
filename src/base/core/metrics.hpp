// How components report their metrics, independent of the exposition format.
#pragma once

#include "base/core/event_filter.hpp"

#include <cstdint>
#include <functional>
#include <string>
#include <utility>
#include <vector>

namespace sluice::metrics {

enum class kind : std::uint8_t { gauge, counter, histogram };

using labels = std::vector<std::pair<std::string, std::string>>;

struct bucket {
  std::uint64_t cumulative_count = 0;
  double upper_bound = 0;
};

struct sample {
  kind type{};
  std::string name;
  std::string help;
  metrics::labels labels;
  double value = 0; // of a histogram: the sum of its observations
  std::vector<bucket> buckets;
};

/// The samples of one scrape.
class scrape {
public:
  explicit scrape(bool with_revenue, event_filter events = {})
      : with_revenue_{with_revenue}, events_{std::move(events)} {}

  /// Whether the caller is authorised to see revenue.
  bool with_revenue() const { return with_revenue_; }

  /// Whoever writes series with an `event` label asks this first.
  const event_filter& events() const { return events_; }

  void gauge(std::string name, std::string help, const auto& value, labels l = {}) {
    samples_.push_back({kind::gauge, std::move(name), std::move(help), std::move(l), static_cast<double>(value), {}});
  }

  void counter(std::string name, std::string help, const auto& value, labels l = {}) {
    samples_.push_back({kind::counter, std::move(name), std::move(help), std::move(l), static_cast<double>(value), {}});
  }

  void histogram(std::string name, std::string help, double sum, std::vector<bucket> buckets, labels l) {
    samples_.push_back({kind::histogram, std::move(name), std::move(help), std::move(l), sum, std::move(buckets)});
  }

  const std::vector<sample>& samples() const { return samples_; }

private:
  bool with_revenue_;
  event_filter events_;
  std::vector<sample> samples_;
};

/// Components add their collectors while the node is constructed. After that, `collect` is thread-safe.
class registry {
public:
  /// `collector` is called for every scrape, on any thread, and must not block.
  void add(std::function<void(scrape&)> collector) { collectors_.push_back(std::move(collector)); }

  scrape collect(bool with_revenue, event_filter events = {}) const {
    scrape all{with_revenue, std::move(events)};
    for (const auto& collector : collectors_)
      collector(all);
    return all;
  }

private:
  std::vector<std::function<void(scrape&)>> collectors_;
};

} // namespace sluice::metrics
