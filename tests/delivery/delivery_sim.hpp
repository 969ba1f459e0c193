// Runs the real webhook_sender and the real domain::consumers in virtual time, against a modelled feed and receiver.
// A run depends on its seed only.
#pragma once

#include <cstdint>
#include <string>

namespace delivery_sim {

enum class weather : std::uint8_t {
  calm,   // the receiver works, except for a few recipients
  stormy, // also outages, Retry-After, crashes, a second sender, lost calls, pauses and erasures
  flood,  // thousands of notices at once for a receiver that takes 200 ms, and never answers for one recipient
};

/// Faults in what a sender sees or reports. Each must be caught by a checker.
enum class planted_bug : std::uint8_t {
  none,
  forgets_buyer,
  one_lane_for_all,
  ignores_deadline,
  ignores_turn_end,
  drops_failures,
  drops_skipped,
  reads_without_limit,
  ignores_purges,
};

struct outcome {
  std::string checker; // that failed first: order, lost, stale, erased, isolation, bounds or stuck; empty: none
  std::string detail;
  std::int64_t last_delivery_ms = 0; // since the start
  std::size_t delivered = 0;         // distinct records
  std::size_t duplicates = 0;
  std::size_t skipped = 0;
  std::size_t erased = 0; // attempts under an alias
};

outcome run(std::uint64_t seed, weather kind, planted_bug bug = planted_bug::none);

} // namespace delivery_sim
