// The event file: what an operator writes as YAML, and what the admin API takes and gives as JSON. One shape for both.
#pragma once

#include "base/json/document.hpp"
#include "domain/model/definition/event_definition.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace sluice::event_file {

/// Who made a file: people, or a node that tells what it has. That may be of an earlier version, with letters and defaults that differ today.
enum class file_of : std::uint8_t { people, node };

/// Reads a whole definition, checks included. `errors` holds every mistake found, with line where the document has lines;
/// the definition is usable only if there are none. `doubts`: also what was understood and may be meant otherwise.
domain::event_definition read_event_file(const json::document& file, std::vector<json::document_error>& errors,
                                         file_of from = file_of::people,
                                         std::vector<domain::definition_error>* doubts = nullptr);

/// As it counts, however people typed it: without blanks, in capitals.
std::string access_code(std::string_view typed);

/// Reads `{usersPerMinute, maxActiveUsers, …}`.
domain::admission_patch read_admission_patch(const json::document& body, std::vector<json::document_error>& errors);

enum class access_codes : std::uint8_t { shown, hidden };

enum class file_style : std::uint8_t {
  canonical, // times in UTC, prices in minor units, and every seat written out
  editable,  // as a person would write it: local times, decimal prices, ranges of seats, and no default values
};

/// The file as JSON. Reading it back gives an equal definition. With hidden codes,
/// each lane and buyer group has none and is marked `codesHidden`: such a file can be read as file_of::node, but never applied.
std::string write_event_file(const domain::event_definition& definition, access_codes codes = access_codes::shown,
                             file_style style = file_style::canonical);

} // namespace sluice::event_file
