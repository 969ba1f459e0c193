// Moves rows into sections of their own, for plans that draw several floors as one zone.
#pragma once

#include "sluicectl/import/seating.hpp"

#include <string>
#include <vector>

namespace sluice::ctl {

/// Each option is NAME=ROWS, such as "Balcony=AA-AG,BA". A range has the rows that are counted between its ends. Mistakes become
/// errors of the seating. Without options, a zone whose labels name several floors gets a note.
void split_sections(seating& seats, const std::vector<std::string>& options);

} // namespace sluice::ctl
