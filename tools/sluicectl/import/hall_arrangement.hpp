// Draws a hall that has no positions as a schematic plan: straight rows that all face the front.
#pragma once

#include "domain/model/definition/plan_shape.hpp"
#include "sluicectl/import/seating.hpp"

#include <string>
#include <string_view>

namespace sluice::ctl {

/// In front of the middle of the first row.
constexpr domain::plan_point schematic_front{0, -80};

/// Whether this is the label that marks a plan as schematic.
bool is_schematic_notice(const domain::plan_shape& shape);

/// Gives every seat a position, adds the notice, and returns the names of the sections at the front. Does nothing and returns
/// an empty text if any seat has a position. A mistake in `arrangement` (see `order_sections`) becomes an error of the seating.
std::string arrange_hall(seating& seats, std::string_view arrangement = {});

} // namespace sluice::ctl
