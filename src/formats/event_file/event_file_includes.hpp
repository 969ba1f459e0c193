// The files that an event file names: those that it includes, and its images.
#pragma once

#include "base/core/result.hpp"
#include "base/json/document.hpp"
#include "domain/model/definition/event_definition.hpp"

#include <string>
#include <utility>
#include <vector>

namespace sluice::event_file {

struct parsed_file {
  json::document content;
  int lines = 0;
};

/// Where the named files come from: a folder, or an upload.
class file_source {
public:
  virtual ~file_source() = default;

  virtual result<parsed_file> parse(const std::string& path) = 0;
  virtual result<std::string> read(const std::string& path, std::size_t bytes_max) = 0;
};

/// Numbers the lines of included files after those of the file itself, so that one number tells file and line.
struct included_file {
  std::string path;
  int line_offset = 0;
};

/// Replaces `include` by the content of the files that it names. `lines` is at least the number of lines of the file at `path`.
std::vector<included_file> resolve_includes(json::document& event, const std::string& path, int lines,
                                            file_source& files, std::vector<json::document_error>& errors,
                                            std::vector<domain::definition_error>& warnings);

/// Puts the content itself wherever the event or one of its dates names a logo, a picture or a PO file.
void take_in_attachments(json::document& event, const std::string& path, file_source& files,
                         std::vector<json::document_error>& errors);

/// The file and the line in it that a line of the resolved document stands for.
std::pair<std::string, int> source_of(int line, const std::string& path, const std::vector<included_file>& included);

} // namespace sluice::event_file
