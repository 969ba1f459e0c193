// What a timeline says about a sale's buyers and its demand. Earlier sales send theirs to the node that forecasts.
#pragma once

#include "services/analytics/timeline_reader.hpp"

namespace sluice::analytics {

/// Whoever joins until this long after the opening counts as the queue at the opening.
inline constexpr seconds opening_rush{60};

struct sale_profile {
  std::vector<visit_bin> visits;
  milliseconds choice_time{}; // assumed, from admission to the hold
  std::int64_t choosing = 0;  // visitors who were admitted within that time
  // From the opening on, while there were enough seats:
  std::int64_t chosen = 0; // visitors who had their time to choose
  std::int64_t taken = 0;  // seats
  std::int64_t held = 0;   // of those, not yet paid for
  std::int64_t purchases = 0;
  std::int64_t gave_up = 0;
  std::int64_t waiting_ms = 0;
  // Queue entries so far:
  std::int64_t joined_early = 0; // until `lead` before the opening
  std::int64_t joined_in_rush = 0;
  std::int64_t joined = 0;
  milliseconds later_median{}; // from the end of the rush until half of the others had joined

  std::int64_t visits_ended() const;

  static void fields(auto& m, auto& f) {
    f(1, m.visits)(2, m.choice_time)(3, m.choosing)(4, m.chosen)(5, m.taken)(6, m.held)(7, m.purchases)(8, m.gave_up);
    f(9, m.waiting_ms)(10, m.joined_early)(11, m.joined_in_rush)(12, m.joined)(13, m.later_median);
  }

  friend bool operator==(const sale_profile&, const sale_profile&) = default;
};

/// `has_run_out`: no seat is available, so the last visitors say nothing about what buyers want.
sale_profile profile_of(const timeline_reader& timeline, wall_time now, bool has_run_out, seconds lead = {});

/// Joins in two windows of equal length that end now.
struct recent_joins {
  double window_seconds = 0;
  double before = 0;
  double latest = 0;
};

recent_joins recent_joins_of(const timeline_reader& timeline, wall_time now);

} // namespace sluice::analytics
