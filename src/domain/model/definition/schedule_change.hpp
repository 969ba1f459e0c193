// A change of an event's start, its venue, or its sale's opening.
#pragma once

#include "base/core/time/time.hpp"

#include <optional>
#include <string>

namespace sluice::domain {

/// After a shorter delay, the audience is taken to stay inside.
constexpr std::chrono::hours readmission_delay{3};

struct schedule_change {
  wall_time starts_before{};
  wall_time starts_at{};
  std::optional<wall_time> opens_before = std::nullopt; // empty: the sale is open from the start
  std::optional<wall_time> opens_at = std::nullopt;
  std::string venue_before = {}; // these two only if the venue has changed; since feature level 6
  std::string venue = {};

  bool start_moved() const { return starts_before != starts_at; }

  bool opening_moved() const { return opens_before != opens_at; }

  bool venue_moved() const { return venue_before != venue; }

  /// Naming a venue for the first time, or no longer, is no move.
  void set_venues(const std::string& before, const std::string& after) {
    bool is_move = before != after && !before.empty() && !after.empty();
    venue_before = is_move ? before : std::string{};
    venue = is_move ? after : std::string{};
  }

  /// Whether people who were checked in have to enter again.
  bool readmits(wall_time now) const { return starts_at >= starts_before + readmission_delay && starts_at > now; }

  static void fields(auto& m, auto& f) {
    f(1, m.starts_before)(2, m.starts_at)(3, m.opens_before)(4, m.opens_at)(5, m.venue_before)(6, m.venue);
  }

  friend bool operator==(const schedule_change&, const schedule_change&) = default;
};

} // namespace sluice::domain
