// What a map of the hall shows.
#pragma once

#include "domain/model/seating/hall_layout.hpp"
#include "domain/model/seating/places.hpp"

#include <string>
#include <vector>

namespace sluice::hall_map {

/// A closed line that crosses neither itself nor another of its place.
using outline = std::vector<domain::plan_point>;

struct drawn_place {
  const domain::section_definition* section = nullptr;
  domain::hall_place place;
  std::vector<outline> outlines; // the largest first
};

/// Points into the event's definition.
struct hall_drawing {
  domain::hall_layout layout;
  std::vector<drawn_place> places;
  std::vector<domain::plan_shape> shapes; // moved with their sections, and each with its `label_at`
};

hall_drawing draw_hall(const domain::placed_event& placed);

} // namespace sluice::hall_map
