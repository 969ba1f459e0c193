// The text of an event file, as sluicectl and the console's upload both read it.
#pragma once

#include "base/json/yaml.hpp"
#include "domain/model/definition/event_definition.hpp"

#include <string_view>
#include <vector>

namespace sluice::event_file {

/// True if the text begins with '{' and the file is not named .yaml or .yml.
bool is_json_text(std::string_view file_name, std::string_view text);

/// Parses JSON or YAML, as `is_json_text` decides.
std::optional<json::text_error> parse_event_text(std::string_view file_name, std::string_view text, json::document& to,
                                                 const json::text_limits& limits = {});

/// Warns of lines such as `name: Show #2`, in which YAML takes #2 for a comment. A real comment has a space after the sign.
std::vector<domain::definition_error> cut_by_comments(std::string_view text);

/// Gives a mistake the line of its value, unless it has one.
void locate_mistake(const json::document& file, json::document_error& mistake);

} // namespace sluice::event_file
