// An event file's `languages` and `translations`.
#pragma once

#include "domain/model/definition/event_definition.hpp"
#include "formats/event_file/event_file_fields.hpp"

namespace sluice::event_file {

constexpr std::size_t catalogue_bytes_max = std::size_t{1} << 20;

/// Whether `messages` holds a PO file, rather than the name of one.
bool is_catalogue_text(std::string_view text);

/// Comes last, since it compares the translated names with the event's.
void read_languages(json::object_reader& r, domain::event_definition& d, std::vector<json::document_error>& errors,
                    std::vector<domain::definition_error>& doubts);

void write_languages(json::json_writer& w, const domain::event_definition& d);

} // namespace sluice::event_file
