// Until when buyers can cancel their own reservations: the `cancelUntil` setting of an event.
#pragma once

#include "base/core/time/time.hpp"
#include "domain/model/feature_level.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace sluice::domain {

/// At most one member is set. With none, buyers can cancel until the event starts.
struct cancel_policy {
  std::optional<wall_time> at = std::nullopt; // a fixed time
  std::uint32_t seconds_before = 0;           // a duration before the start
  bool never = false;                         // buyers cannot cancel at all

  static constexpr std::uint32_t seconds_before_max = 366 * 86'400;

  bool is_default() const { return !at && seconds_before == 0 && !never; }

  /// The first moment at which a buyer can no longer cancel. Empty: buyers can never cancel.
  std::optional<wall_time> deadline(wall_time starts_at) const;

  friend bool operator==(const cancel_policy&, const cancel_policy&) = default;
};

/// Reads every form except a fixed time, in any letter case: "never", "startsAt", or a duration such as "48h", "1d 12h" or
/// "2 days before". Empty if the text is none of these. A duration beyond the limit yields `seconds_before_max + 1`.
std::optional<cancel_policy> relative_cancel_policy(std::string_view text);

/// The inverse of `relative_cancel_policy`, for a policy without a fixed time. A duration has the largest unit that divides it.
std::string relative_text(const cancel_policy& policy);

} // namespace sluice::domain
