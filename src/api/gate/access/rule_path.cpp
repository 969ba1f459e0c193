#include "api/gate/access/rule_path.hpp"

#include "api/gate/access/request_path.hpp"
#include "api/gate/settings.hpp"

namespace sluice::gate {

namespace {

/// Null: nothing is wrong.
const char* fault_in_path(std::string_view written) {
  auto has_any = [written](std::string_view characters) {
    return written.find_first_of(characters) != std::string_view::npos;
  };
  if (!written.starts_with('/'))
    return "must be a path that starts with a slash, without scheme or host";
  if (has_any("*"))
    return "already covers all paths below it: remove the *";
  if (has_any("?#"))
    return "has a query or a fragment, but rules match only the path: remove everything from the ? or #";
  if (has_any("^|[]{}<>") || written.ends_with('$') || written.find("/:") != std::string_view::npos)
    return "looks like a pattern, but paths are literal: name the part before it, or percent-encode the character";
  if (written.find(" /") != std::string_view::npos || has_any(",\"") || written.ends_with('\''))
    return "has a space, comma or quote that is probably not part of the path: write one rule for each path, or "
           "percent-encode the character";
  auto readings = path_readings(written);
  if (readings.size() != 1)
    return "is read in different ways by different servers: write it without . and .. segments, doubled slashes, "
           "backslashes, semicolons, trailing dots and unnecessary escapes";
  if ((readings.front() + '/').starts_with(line_path))
    return "never reaches the site, because the gate serves Sluice's pages under /line/";
  return nullptr;
}

} // namespace

std::optional<std::string> read_rule_path(std::string_view written, std::string& why) {
  if (const auto* fault = fault_in_path(written)) {
    why = "'" + std::string{written} + "' " + fault;
    return std::nullopt;
  }
  auto path = comparable_path(written);
  if (path.size() > 1 && path.ends_with('/'))
    path.pop_back();
  return path;
}

bool is_within(std::string_view folder, std::string_view path) {
  if (folder.ends_with('/'))
    folder.remove_suffix(1);
  return path.starts_with(folder) && (path.size() == folder.size() || path[folder.size()] == '/');
}

} // namespace sluice::gate
