#pragma once

#include "base/core/ids.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace sluice::codec {

/// The reply to a note whose event does not exist, and the event that awaits it. Only notes of feature level 7 have one.
std::optional<std::pair<event_number, std::string>> bounce(std::string_view note);

} // namespace sluice::codec
