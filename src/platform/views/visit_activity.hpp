// How the admitted visitors use the site behind an event's gate.
#pragma once

#include <cstdint>
#include <optional>

namespace sluice::views {

struct visit_activity {
  /// A visitor is active for this long after a request.
  static constexpr std::uint32_t window_seconds = 30;

  std::uint32_t active = 0;
  std::uint32_t measured = 0;                       // ended visits behind the advice
  std::optional<std::uint32_t> advised_ttl_seconds; // empty: too few have ended

  friend bool operator==(const visit_activity&, const visit_activity&) = default;
};

} // namespace sluice::views
