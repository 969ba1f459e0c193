// Reads and writes the parts of an event file that give buyer groups their own times: phases and reserved places.
#pragma once

#include "formats/event_file/event_file.hpp"

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::event_file {

/// Empty: absent, or a mistake.
using time_reader = std::function<std::optional<wall_time>(json::object_reader&, std::string_view name)>;
using time_writer = std::function<std::string(wall_time)>;

/// Call it after the event's settings were read, which are the phases' defaults.
void read_phases(const json::document& list, domain::event_definition& d, const time_reader& read_time,
                 std::vector<json::document_error>& errors);
/// Reads an area's `reserved`.
domain::area_shares read_shares(json::object_reader& area, const time_reader& read_time,
                                std::vector<json::document_error>& errors);

// Each writes fields of an object that is open.
void write_sale(json::json_writer& w, const domain::event_definition& d, const time_writer& text_of, file_style style);
/// `count` names the field of the places.
void write_shares(json::json_writer& w, const domain::area_shares& shares, const time_writer& text_of,
                  std::string_view count = "places");

} // namespace sluice::event_file
