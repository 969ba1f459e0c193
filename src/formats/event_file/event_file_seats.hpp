// Reads what an event file says about single seats: aisles, accessible seats, and seats that are kept off sale.
#pragma once

#include "base/json/document.hpp"
#include "domain/model/definition/event_definition.hpp"

#include <vector>

namespace sluice::event_file {

/// Reads `aisleAfter`, `wheelchair` and `companion` of a row whose seats were read.
void read_seat_marks(json::object_reader& r, domain::row_definition& row);

/// Reads `offSale` and `focalPoint` of an event whose sections were read.
void read_hall_settings(json::object_reader& r, domain::event_definition& d, std::vector<json::document_error>& errors);

} // namespace sluice::event_file
