// Reads and writes `shapes`: the stage, and whatever else a plan shows besides seats.
#pragma once

#include "base/json/document.hpp"
#include "domain/model/definition/plan_shape.hpp"

#include <vector>

namespace sluice::event_file {

std::vector<domain::plan_shape> read_shapes(json::object_reader& r, std::vector<json::document_error>& errors);
void write_shapes(json::json_writer& w, const std::vector<domain::plan_shape>& shapes);

} // namespace sluice::event_file
