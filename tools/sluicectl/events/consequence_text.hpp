// The consequences of an event file for people, as text.
#pragma once

#include "base/json/document.hpp"

#include <string>

namespace sluice::ctl {

/// From the `warnings` about areas in a node's answer, with a total for each kind. Empty if there are none.
std::string consequence_text(const std::string& event, const json::document& answer);

} // namespace sluice::ctl
