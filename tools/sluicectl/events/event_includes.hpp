// The `include` setting: an event file takes its seats, areas or settings from other files beside it.
#pragma once

#include "base/json/document.hpp"

#include <string>
#include <utility>
#include <vector>

namespace sluice::ctl {

/// Numbers the lines of included files after those of the file itself, so that one number tells file and line.
struct included_file {
  std::string path;
  int line_offset = 0;
};

/// Replaces `include` by the content of the files that it names. `lines` is at least the number of lines of the file at
/// `path`. Throws if an included file is not valid YAML or JSON.
std::vector<included_file> resolve_includes(json::document& event, const std::string& path, int lines,
                                            std::vector<json::document_error>& errors);

/// The file and the line in it that a line of the resolved document stands for.
std::pair<std::string, int> source_of(int line, const std::string& path, const std::vector<included_file>& included);

} // namespace sluice::ctl
