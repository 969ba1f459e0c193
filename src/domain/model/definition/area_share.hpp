// Places of an area that only some buyer groups can have.
#pragma once

#include "base/core/time/time.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace sluice::domain {

constexpr std::size_t shares_per_area_max = 16;

struct area_share {
  std::vector<std::string> groups; // of which a buyer needs one; they identify the share within its area
  std::uint32_t places = 0;        // in a definition all of them; in counts those that members have not taken
  std::optional<wall_time> until = std::nullopt;

  bool applies_at(wall_time now) const { return !until || now < *until; }

  bool is_for(const std::vector<std::string>& buyer_groups) const {
    return std::ranges::find_first_of(groups, buyer_groups) != groups.end();
  }

  static void fields(auto& m, auto& f) { f(1, m.groups)(2, m.places)(3, m.until); }

  friend bool operator==(const area_share&, const area_share&) = default;
};

using area_shares = std::vector<area_share>;

/// How many of an area's `available` places a buyer can take. If they are too few for all shares, the members who come
/// first get them.
inline std::uint32_t usable_places(std::uint32_t available, const area_shares& untaken,
                                   const std::vector<std::string>& buyer_groups, wall_time now) {
  std::uint32_t own = 0;
  std::uint32_t others = 0;
  for (const auto& share : untaken)
    if (share.applies_at(now))
      (share.is_for(buyer_groups) ? own : others) += share.places;
  return std::max(available - std::min(available, others), std::min(available, own));
}

/// Whether a hold of `quantity` would take places that are reserved for others.
inline bool takes_reserved_places(std::uint32_t quantity, std::uint32_t available, const area_shares& untaken,
                                  const std::vector<std::string>& buyer_groups, wall_time now) {
  return std::min(quantity, available) > usable_places(available, untaken, buyer_groups, now);
}

} // namespace sluice::domain
