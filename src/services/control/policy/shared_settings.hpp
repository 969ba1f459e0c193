// Compares the settings that must be the same on all nodes. Members vote with their latest report, however old, so
// that the majority does not change when one of them stops. Bridges are compared, but have no vote.
#pragma once

#include "services/control/policy/observation.hpp"

#include <cstdint>
#include <string>
#include <string_view>

namespace sluice::control {

constexpr std::string_view provider_setting = "payment-provider";

/// From the most support to the least.
enum class agreement : std::uint8_t {
  confirmed, // no other value has more members, whatever those that have not reported say
  unopposed, // no member has reported another value, but too few have reported
  contested, // the members that have not reported decide
  outvoted,  // another value has more members
};

/// How this node's `value` of a setting stands among the members.
agreement agreement_on(const cluster_view& view, const std::string& name, const std::string& value);

} // namespace sluice::control
