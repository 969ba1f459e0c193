// Reads time slots as timetables write them.
#pragma once

#include "base/core/result.hpp"
#include "domain/model/definition/time_slot.hpp"

#include <string_view>
#include <vector>

namespace sluice::domain {

/// Reads "Mon 09:00-10:30", "MWF 9:00-9:50am", "월,수 09:00~10:15", "2030-03-04 13:00-15:00", and lists of these. Weekly times may
/// be followed by "from 2030-03-04", "until 2030-04-26" or both. A text that has two readings is refused.
/// The error's detail continues a sentence about the text, and names the fix.
result<std::vector<time_slot>> slots_from(std::string_view text);

} // namespace sluice::domain
