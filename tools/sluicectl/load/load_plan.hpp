// What a load test does. Pure.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

namespace sluice::ctl {

enum class load_shape : std::uint8_t {
  gradual,   // arrivals rise evenly from none to the rate
  sudden,    // a tenth of the rate for a quarter of the time, then all of it
  sustained, // the rate throughout
};

/// Times are in seconds.
struct load_plan {
  load_shape shape{};
  std::uint32_t rate = 600; // arrivals per minute, at the peak
  std::uint32_t seconds = 600;
  double visit_seconds = 60;
  double pause_seconds = 10; // between a visitor's requests
  std::uint32_t latency_max_ms = 1'000;
  std::string api;                // the URL of the event's routes
  std::vector<std::string> pages; // URLs behind a gate; empty: visitors call the API
  std::string hold;               // the body of each visitor's hold; empty: none
  std::string payment;            // the body of its payment; empty: the hold is released
  bool names_users = false;       // the event's identity is `trusted`

  /// How many visitors have arrived by then.
  std::uint64_t arrivals_until(double time) const {
    double length = seconds;
    time = std::min(time, length);
    auto at_peak = shape == load_shape::gradual  ? time * time / (2 * length)
                   : shape == load_shape::sudden ? time - 0.9 * std::min(time, length / 4)
                                                 : time;
    return static_cast<std::uint64_t>(at_peak * rate / 60);
  }
};

} // namespace sluice::ctl
