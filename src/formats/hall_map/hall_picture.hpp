// A picture of a hall, for an operator to compare with the original plan.
#pragma once

#include "domain/model/definition/event_definition.hpp"

#include <string>

namespace sluice::hall_map {

/// SVG, with shapes, places, row names, seats in the colours of their categories, and the point to which the best seats are
/// nearest. The definition must have passed its checks.
std::string picture_of(const domain::event_definition& definition);

} // namespace sluice::hall_map
