// What a node would have measured of a queue, had it seen every update. The event's leader derives it from the timeline.
#pragma once

#include "base/core/ids.hpp"
#include "base/core/time/time.hpp"

#include <cstdint>
#include <vector>

namespace sluice::views {

struct sampled_visit {
  ticket_number ticket;  // only of an open visit
  milliseconds age{};    // since its admission
  milliseconds length{}; // only of an ended visit

  static void fields(auto& m, auto& f) { f(1, m.ticket)(2, m.age)(3, m.length); }

  friend bool operator==(const sampled_visit&, const sampled_visit&) = default;
};

struct queue_history {
  std::uint32_t stride = 0; // see visit_lengths
  std::vector<sampled_visit> open;
  std::vector<sampled_visit> ended; // within the last `window`, in the order of their ends
  milliseconds window{};
  std::int64_t gave_up = 0;    // recently
  std::int64_t waiting_ms = 0; // of all people together, during the same time

  static void fields(auto& m, auto& f) {
    f(1, m.stride)(2, m.open)(3, m.ended)(4, m.window)(5, m.gave_up)(6, m.waiting_ms);
  }

  friend bool operator==(const queue_history&, const queue_history&) = default;
};

} // namespace sluice::views
