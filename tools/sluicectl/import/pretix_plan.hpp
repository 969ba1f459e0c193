// Reads a pretix seating plan:
//   {name, categories: [{name}], zones: [{name, zone_id?, position?, rows: [{row_number, row_label?, position?,
//    seats: [{seat_guid, uuid?, seat_number, category, position?}]}]}]}
// A drawn area that is labelled as the stage gives the focal point. Everything else is ignored.
#pragma once

#include "sluicectl/import/seating.hpp"

namespace sluice::ctl {

/// Errors have pointers into the plan.
seating read_pretix_plan(const json::document& plan);

} // namespace sluice::ctl
