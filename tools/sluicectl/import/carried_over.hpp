// Describes what an import has taken from an earlier version of the event instead of from its input.
#pragma once

#include "domain/model/definition/event_definition.hpp"

#include <string>
#include <vector>

namespace sluice::ctl {

/// One line for the event's settings, and one for each set of parts that keep the same fields: "areas A, B: cancelled".
/// Shows no values, since some are secret.
std::vector<std::string> describe_carried_over(const std::vector<domain::definition_change>& carried);

} // namespace sluice::ctl
