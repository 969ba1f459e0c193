// Reads the table that gives each class period its clock times.
#pragma once

#include "base/core/result.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::ctl {

/// Minutes since midnight. The end is past 24:00 if the span crosses midnight.
struct day_span {
  std::uint32_t start = 0;
  std::uint32_t end = 0;
};

struct class_period {
  std::string label; // in lower case, without leading zeros and without "교시"
  day_span span;
};

/// Each line of the CSV text is "1,09:00,09:50" or "1,09:00-09:50". Lines above the first time are headings.
/// Keeps the order of the lines, which gives a range such as "3-5" its meaning.
result<std::vector<class_period>> read_class_periods(std::string_view text);

} // namespace sluice::ctl
