// Turns the days, times, dates and term of each line into time slots.
#pragma once

#include "base/core/result.hpp"
#include "sluicectl/import/courses/area_cells.hpp"
#include "sluicectl/import/courses/meeting_text.hpp"

#include <map>
#include <set>
#include <string>
#include <vector>

namespace sluice::ctl {

/// Reads the lines of one table, and remembers the decisions that the user should know of.
class section_times {
public:
  /// `format` must outlive the reader.
  explicit section_times(const area_format& format) : format_{format} {}

  /// The error's detail continues a sentence about the line.
  result<meetings> read(const area_cells& cells, int line);

  /// Empty, unless the lines belong to several terms and some of these have no dates.
  std::string term_error(const std::string& heading) const;

  std::vector<std::string> notes() const;

private:
  result<day_range> dates_of(const area_cells& cells, std::size_t pattern, std::size_t patterns);
  void note_decisions(const area_cells& cells, const meetings& found, std::size_t patterns, int line);
  std::string times_hint(const area_cells& cells, const std::string& text) const;

  const area_format& format_;
  std::map<std::string, std::string> terms_; // of lines with times, by `match_key`
  std::set<std::string> undated_terms_;
  std::set<int> unclear_lines_;
  std::set<int> shortened_lines_;            // a weekday of theirs is not between their dates
  std::map<std::string, std::string> notes_; // the first example of each kind
};

} // namespace sluice::ctl
