// Turns the text of an event or series file into the JSON that the routes for events and series take. Pure.
#pragma once

#include "base/json/document.hpp"
#include "domain/model/definition/event_definition.hpp"

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::http {

struct converted_file {
  std::string id; // of the event or series
  bool is_series = false;
  std::string json;
  std::vector<domain::definition_error> doubts; // about the text; a dry run reports those about the event
};

/// The bytes of the files that an event file may name, by their names without a folder.
using uploaded_files = std::map<std::string, std::string>;

/// The result must not be used if `mistakes` grew. Their details end with the line, where it is known.
converted_file convert_event_text(const std::string& file_name, std::string text,
                                  std::vector<json::document_error>& mistakes, const uploaded_files& others = {});

} // namespace sluice::http
