// Measures and logs the requests of one bridge.
#pragma once

#include "api/http/call.hpp"
#include "api/http/route.hpp"
#include "base/core/latency_histogram.hpp"

#include <span>
#include <vector>

namespace sluice::http {

/// Used on its bridge's thread; `write_metrics` on any.
class request_recorder {
public:
  /// `table` must outlive the recorder.
  explicit request_recorder(std::span<const route> table) : table_{table}, latencies_(2 * table.size()) {}

  /// Whether the request is logged: an operator's change is, and at level debug every request. Call it once the key has
  /// been checked.
  static bool is_logged(const call& c);

  /// For a request that has a route.
  void record(const call& c, unsigned status, steady_time now);

  /// Sums over recorders of the same table.
  static void write_metrics(std::span<const request_recorder* const> all, metrics::scrape& out);

private:
  std::span<const route> table_;
  std::vector<metrics::latency_histogram> latencies_; // two for each route: the second for long polls
};

} // namespace sluice::http
