// Dates of a series that are over, or that its file no longer has.
#pragma once

#include "domain/model/definition/event_definition.hpp"

namespace sluice::domain {

/// Events have no end, so this goes by the start and by the sale's closing.
bool is_past_date(const event_definition& event, wall_time now);

/// Resets a date of a series file to `current` if either is past, unless the date is postponed. Its retention, the closing of a sale that still runs and the keys of its buyers' logins still follow the file.
/// True: something was reset.
bool leave_past_date(event_definition& date, const event_definition& current, wall_time now);

/// The risk of a series file that lacks this upcoming date.
std::string dropped_date_text(const std::string& id);

} // namespace sluice::domain
