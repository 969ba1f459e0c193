#include "sluicectl/import/courses/meeting_patterns.hpp"

#include "base/core/text/edited_text.hpp"
#include "sluicectl/import/courses/course_cells.hpp"
#include "sluicectl/import/table.hpp"

#include <algorithm>

namespace sluice::ctl {

namespace {

/// Splits outside brackets, at the first of `separators` that occurs there.
std::vector<std::string> pattern_parts(std::string_view text, std::string_view separators) {
  text = trimmed_view(text, " \n;|/,");
  std::vector<std::string> parts;
  for (char separator : separators) {
    parts.assign(1, {});
    int depth = 0;
    for (char c : text) {
      depth = std::max(0, depth + (c == '(' || c == '[' ? 1 : c == ')' || c == ']' ? -1 : 0));
      if (c == separator && depth == 0)
        parts.emplace_back();
      else
        parts.back() += c;
    }
    if (parts.size() > 1)
      break;
  }
  for (auto& part : parts)
    part = without_line_breaks(part);
  std::erase(parts, "");
  return parts;
}

/// The times of the line, if it has several and each is complete.
std::vector<std::string> separate_times(const time_cells& cells, const area_format& format) {
  std::string_view separators = format.periods.empty() ? "\n;|/," : "\n;|/"; // "1,2" is one time
  auto times = pattern_parts(cells.times.empty() ? cells.start : cells.times, separators);
  if (times.size() < 2)
    return {};
  if (cells.times.empty()) {
    auto ends = pattern_parts(cells.end, separators);
    if (ends.size() != times.size())
      return {};
    for (std::size_t i = 0; i < times.size(); ++i)
      if (!says_untimed(times[i]))
        times[i].append("-").append(ends[i]);
  }
  auto is_complete = [&format](const std::string& time) {
    return says_untimed(time) || static_cast<bool>(meetings_in("Mon " + time, format));
  };
  return std::ranges::all_of(times, is_complete) ? times : std::vector<std::string>{};
}

} // namespace

std::string time_cells::joined() const {
  std::string text;
  for (const auto* cell : {&days, &times, &start, &end})
    if (auto flat = without_line_breaks(*cell); !says_untimed(flat))
      text.append(text.empty() ? "" : cell == &end ? "-" : " ").append(flat);
  return text;
}

result<meetings> meetings_in(const std::string& text, const area_format& format) {
  return format.options.is_catalogue ? catalogue_meetings_in(text, format.periods) : plain_meetings_in(text);
}

result<std::vector<std::string>> meeting_patterns_of(const time_cells& cells, const area_format& format) {
  const auto& time = cells.times.empty() ? cells.start : cells.times;
  if (format.options.is_catalogue && !time.empty() && says_untimed(time) && !meetings_in(cells.joined(), format))
    return std::vector<std::string>{}; // the days are known, but the time is not
  auto times = cells.days.empty() ? std::vector<std::string>{} : separate_times(cells, format);
  if (times.empty())
    return std::vector{cells.joined()};
  auto days = pattern_parts(cells.days, "\n;|/,");
  if (auto words = pattern_parts(cells.days, " "); days.size() == 1 && words.size() == times.size())
    days = std::move(words);
  if (days.size() < 2 || format.options.is_unpaired)
    days.assign(times.size(), without_line_breaks(cells.days));
  if (days.size() != times.size())
    return error{errc::bad_value, "has " + std::to_string(days.size()) + " lists of days for " +
                                      std::to_string(times.size()) +
                                      " times: write one for each time, or give every day all times with --unpaired"};
  for (std::size_t i = 0; i < times.size(); ++i)
    times[i] = says_untimed(times[i]) ? std::string{} : days[i] + " " + times[i];
  return times;
}

} // namespace sluice::ctl
