// Dates of a series that are over.
#pragma once

#include "domain/definition/event_definition.hpp"

#include <chrono>

namespace sluice::domain {

/// Events have no end, so a date is taken to last this long, or until its sale closes if that is later.
constexpr std::chrono::hours date_length{4};

bool is_past_date(const event_definition& event, wall_time now);

/// Resets a date of a series file to `current` if both are past. Its retention and the keys of its buyers' logins still follow the file.
/// True: something was reset.
bool leave_past_date(event_definition& date, const event_definition& current, wall_time now);

} // namespace sluice::domain
