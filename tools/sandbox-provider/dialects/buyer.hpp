// What the buyer can do on the hosted page, and what happens when nobody does anything.
#pragma once

#include "sandbox-provider/dialects/api.hpp"

namespace sluice::sandbox::dialects {

/// The buttons that the page shows in the checkout's present phase.
std::vector<std::string_view> buttons_of(const checkout& c);

/// Where the browser goes next. Empty, and nothing changes, if the page does not show this button.
std::optional<std::string> press(store& state, const checkout& c, std::string_view button, wall_time now);

/// Ends an open page, or an authorisation that was not captured.
void time_out(store& state, const checkout& c, wall_time now);

} // namespace sluice::sandbox::dialects
