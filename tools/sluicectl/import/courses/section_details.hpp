// Collects who teaches a section and where, for the area's description.
#pragma once

#include "sluicectl/import/courses/area_cells.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace sluice::ctl {

class section_details {
public:
  /// Takes the course, type, professors, rooms, department and audience of one line.
  void add(const area_cells& cells);

  /// Takes a room from the cell of the times. Drops the name of one of the section's professors from its end.
  void add_room(std::string_view remark);

  /// "Kim, Lee · Hall 301 · Physics · Open to: seniors · DESCRIPTION", cut to the length that an area allows.
  std::string text(std::string_view audience_heading, const std::string& description) const;

private:
  std::string course_;
  std::vector<std::string> types_;
  std::vector<std::string> professors_;
  std::vector<std::string> rooms_;
  std::string department_;
  std::string audience_;
};

} // namespace sluice::ctl
