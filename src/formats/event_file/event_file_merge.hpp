// Lays one event file over another: a date over its series, or a file over one that it includes.
#pragma once

#include "base/json/document.hpp"

#include <string_view>

namespace sluice::event_file {

/// Objects are merged field by field, and lists of parts (categories, areas, rows and so on) entry by entry, by id or name.
/// Any other value, an empty list and null replace what `base` has.
void merge_event_file(json::document& base, const json::document& overrides);

/// Sets or adds a field of an object.
void set_field(json::document& object, std::string_view name, json::document value);
void remove_field(json::document& object, std::string_view name);

} // namespace sluice::event_file
