// Tells the user what a table leaves open about its courses as a whole.
#pragma once

#include "sluicectl/import/area_list.hpp"

#include <string>
#include <vector>

namespace sluice::ctl {

/// Sections that may belong together or apart, eligibility, and cancelled sections. Each note names its option.
std::vector<std::string> notes_about(const area_list& list, const area_header& header);

} // namespace sluice::ctl
