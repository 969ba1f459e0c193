// A change of an event's start or of its sale's opening.
#pragma once

#include "base/core/time/time.hpp"

#include <optional>

namespace sluice::domain {

struct schedule_change {
  wall_time starts_before{};
  wall_time starts_at{};
  std::optional<wall_time> opens_before = std::nullopt; // empty: the sale is open from the start
  std::optional<wall_time> opens_at = std::nullopt;

  bool start_moved() const { return starts_before != starts_at; }

  bool opening_moved() const { return opens_before != opens_at; }

  static void fields(auto& m, auto& f) { f(1, m.starts_before)(2, m.starts_at)(3, m.opens_before)(4, m.opens_at); }

  friend bool operator==(const schedule_change&, const schedule_change&) = default;
};

} // namespace sluice::domain
