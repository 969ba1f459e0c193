// Finds the cancelled sections of a table.
#pragma once

#include "sluicectl/import/courses/area_cells.hpp"

#include <set>
#include <string>
#include <vector>

namespace sluice::ctl {

/// Reads the lines of one table, and remembers those that it is unsure of.
class section_status {
public:
  /// `header` must outlive the reader. In a catalogue, a cell of any column can say "Cancelled".
  section_status(const area_header& header, bool is_catalogue) : header_{header}, is_catalogue_{is_catalogue} {}

  bool is_cancelled(const table_row& row, const area_cells& cells);

  std::vector<std::string> notes() const;

private:
  const area_header& header_;
  bool is_catalogue_;
  std::set<std::string> unknown_; // values of the status column
  std::string first_mention_;     // of a cancellation, in a line that stays on sale
};

} // namespace sluice::ctl
