// The seats of a row as people write them.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::event_file {

/// "1-12, 14 – 20, 21a, A1-A10" as single numbers: ranges with any dash, separated by commas or semicolons. Empty if a range
/// is invalid, or there are more than `most` numbers.
std::optional<std::vector<std::string>> seat_numbers(std::string_view text, std::size_t most);

} // namespace sluice::event_file
