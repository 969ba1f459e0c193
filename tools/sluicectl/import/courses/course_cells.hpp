// Reads single cells of a course catalogue. An error's detail continues a sentence about the cell, and names the fix.
#pragma once

#include "base/core/result.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace sluice::ctl {

/// "1,200", "30명" or "3 credits". Empty for anything else, such as "12/30" or "1.5".
std::optional<std::int64_t> count_in_cell(std::string_view text);

/// Hundredths of "3", "1.5" or "3 hours". `which` is "first" or "last", and chooses in "1 to 4" or "4.0/3.0".
result<std::uint32_t> credits_in_cell(std::string_view text, std::string_view which);

/// Days since 1970. `order` is "mdy" or "dmy", and is needed for a date such as 3/4/2030.
result<std::uint32_t> day_in_cell(std::string_view text, std::string_view order);

/// "Cancelled", "폐강".
bool says_cancelled(std::string_view text);

/// "TBA", "Online", "-": the section has no fixed time.
bool says_untimed(std::string_view text);

/// "All", "전체": the section has no restriction.
bool says_everybody(std::string_view text);

} // namespace sluice::ctl
