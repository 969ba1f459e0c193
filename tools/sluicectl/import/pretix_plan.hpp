// Reads a pretix seating plan:
//   {name, categories: [{name}], zones: [{name, zone_id?, position?, rows: [{row_number, row_label?, position?,
//    seats: [{seat_guid, uuid?, seat_number, category, position?}]}]}]}
// Everything else, such as drawn areas, is ignored.
#pragma once

#include "import/seating.hpp"

namespace sluice::ctl {

/// Errors have pointers into the plan.
seating read_pretix_plan(const codec::document& plan);

} // namespace sluice::ctl
