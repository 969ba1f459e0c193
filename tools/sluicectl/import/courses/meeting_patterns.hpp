// Pairs the days of a line with its times, where they are in separate cells.
#pragma once

#include "base/core/result.hpp"
#include "sluicectl/import/courses/area_format.hpp"
#include "sluicectl/import/courses/meeting_text.hpp"

#include <string>
#include <vector>

namespace sluice::ctl {

/// The cells of one line, with their line breaks.
struct time_cells {
  std::string days;
  std::string times;
  std::string start;
  std::string end;

  /// All of them as one text, without those that say that there is no time.
  std::string joined() const;
};

/// Reads a text in the forms that `format` allows.
result<meetings> meetings_in(const std::string& text, const area_format& format);

/// One text for each pattern: "MW; F" with two times gives "MW 9:00-9:50" and "F 14:00-16:50". A pattern without a time is
/// an empty text, so that the positions match those of the line's other cells. Fails if the numbers of days and times differ.
result<std::vector<std::string>> meeting_patterns_of(const time_cells& cells, const area_format& format);

} // namespace sluice::ctl
