// Writes the sections, blocks, rows and seats of a definition as JSON.
#pragma once

#include "formats/event_file/event_file.hpp"

namespace sluice::event_file {

/// The field `sections` of an object that is open.
void write_sections(json::json_writer& w, const domain::event_definition& d, file_style style);

} // namespace sluice::event_file
