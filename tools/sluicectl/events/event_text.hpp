// Reads event files and checks them with the same code as the node. Every mistake has its line.
#pragma once

#include "base/json/document.hpp"
#include "domain/model/definition/event_definition.hpp"
#include "formats/event_file/event_file_includes.hpp"
#include "sluicectl/cli/failure.hpp"

#include <filesystem>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace sluice::ctl {

constexpr std::size_t file_bytes_max = 48 * 1024 * 1024; // the most a node accepts

/// Reads a whole file; "-" is standard input. Throws if it cannot be read, is too large or is not UTF-8 text.
std::string read_text(const std::string& path, std::size_t bytes_max = file_bytes_max);
/// The same as it is, in any encoding.
std::string read_bytes(const std::string& path, std::size_t bytes_max = file_bytes_max);

/// Parses JSON if the text begins with '{' and the file is not named .yaml or .yml, else YAML. Throws with path and line.
json::document parse_text(const std::string& path, std::string_view text);

/// One valid event file, or one date of a series file.
struct loaded_event {
  std::string path;
  json::document document;
  domain::event_definition definition;
  std::vector<domain::definition_error> doubts; // what was understood and may be meant otherwise
  std::vector<event_file::included_file> included = {};
  bool is_date = false; // of a series file

  /// The file as JSON, as sent to the node.
  std::string json() const { return json::canonical_json(document); }
};

/// Reads and checks a file: one event, or the dates of a series. If it adds to `mistakes`, the result must not be used.
std::vector<loaded_event> read_event(const std::string& path, std::vector<mistake>& mistakes);

/// Reads all files, or throws a failure that lists every mistake in every file.
std::vector<loaded_event> read_events(const std::vector<std::string>& paths);

/// Adds file and line to mistakes that a node reported.
std::vector<mistake> located(const loaded_event& file, std::vector<mistake> mistakes);

/// Writes a definition as an event file for people, with short forms where possible. Reading it back gives an equal
/// definition. `unpriced` categories are written without a price: nodes refuse the file until they have one.
/// Default values are left out, and so are the fields in `omitted`.
std::string write_yaml(const domain::event_definition& definition, const std::string& heading = {},
                       const std::set<std::string>& unpriced = {}, const std::set<std::string>& omitted = {});

} // namespace sluice::ctl
