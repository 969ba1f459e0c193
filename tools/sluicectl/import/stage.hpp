// Finds where a hall faces.
#pragma once

#include "sluicectl/import/seating.hpp"

#include <string>

namespace sluice::ctl {

/// Marks the shape whose label calls it the stage, screen or pitch, and makes its centre the focal point. Of several, the
/// one that is much larger than the rest; if there is none such, the seating gets a note.
void find_stage(seating& seats);

/// A little in front of the rows that are counted first. Empty if the seats have no positions.
std::optional<domain::plan_point> front_of_first_rows(const seating& seats);

/// "400,50", as --focal-point takes it.
std::string point_text(domain::plan_point point);

} // namespace sluice::ctl
