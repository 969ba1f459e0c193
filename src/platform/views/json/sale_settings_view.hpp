// An event's ticket types, rules and time slots as buyers see them. Access codes and claims are never shown.
#pragma once

#include "base/json/document.hpp"
#include "domain/model/definition/event_definition.hpp"

namespace sluice::views {

// Each writes fields of an object that is open, and leaves out whatever is not set.
void write_sale_settings(json::json_writer& w, const domain::event_definition& definition);
void write_area_settings(json::json_writer& w, const domain::event_definition& d, const domain::area_definition& area);

/// Whether a code opens a lane or makes its holder a member of a buyer group.
bool takes_access_codes(const domain::event_definition& definition);

} // namespace sluice::views
