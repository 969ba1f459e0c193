// What an event file says, for whoever wrote it: days of the week, money, how many seats at which price.
#pragma once

#include "domain/model/definition/event_definition.hpp"

#include <string>
#include <string_view>

namespace sluice::ctl {

/// Some lines, each indented by two blanks.
std::string summary_of(const domain::event_definition& definition);

/// What the sale does now and next, and why. `phase` is the API's; `stopped` is its `saleStopped`, or SUSPENDED.
std::string sale_state(const domain::event_definition& definition, std::string_view phase, std::string_view stopped,
                       wall_time now);

/// The phase for a table: SUSPENDED, or STOPPED where it would suggest a sale although nothing can be bought.
std::string phase_shown(std::string_view phase, std::string_view stopped);

/// Why some or all of an event's blocks sell nothing, and what to do.
std::string stop_text(const std::string& event, std::string_view stopped);

} // namespace sluice::ctl
