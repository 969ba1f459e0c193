// Measures pauses as the buyers of a second event in the same partition feel them.
#pragma once

#include "sluice-bench/load/plain_client.hpp"
#include "sluice-bench/load/schedule.hpp"

#include <atomic>
#include <string>
#include <thread>
#include <vector>

namespace sluice::bench::onsale {

/// A thread joins the event's queue 20 times a second. If a node is down, it tries the next one.
class pause_probe {
public:
  pause_probe(std::vector<target> nodes, std::string event);

  /// The slowest join since the last call, in seconds.
  double take_slowest();

  /// Joins that a node refused.
  std::uint64_t failures() const { return failures_; }

private:
  void run(const std::stop_token& stop);

  std::vector<target> nodes_;
  std::string event_;
  std::atomic<std::int64_t> slowest_{0}; // nanoseconds
  std::atomic<std::uint64_t> failures_{0};
  std::jthread thread_;
};

} // namespace sluice::bench::onsale
