// What an import decides or notices about a hall where neither the file nor the options say it.
#pragma once

#include "sluicectl/import/event_builder.hpp"
#include "sluicectl/import/seat_marks.hpp"

#include <optional>
#include <string>

namespace sluice::ctl {

/// Adds the categories such as "Not available" to those that `marks` keeps off sale, unless they were given a price.
category_marks marks_for(seating& seats, category_marks marks, const import_options& options);

/// Settles the focal point, and says how. `front_sections` is the result of `arrange_hall`.
std::string orient_hall(seating& seats, const std::string& front_sections,
                        const std::optional<domain::plan_point>& focal_point, const domain::event_definition& earlier);

/// Editors keep a seat's seat_guid, such as Stalls-A-7, when its row or number is changed. Empty: no id misleads.
std::string misleading_ids_in(const domain::event_definition& d);

} // namespace sluice::ctl
