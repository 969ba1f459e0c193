// How a request's target is read. Pure functions.
//
// The gate does not know the site's web server, and servers disagree about backslashes, escapes, `;` parameters and
// doubled slashes. So the gate works out every path that a server might act on, and checks them all.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::gate {

struct request_target {
  std::string authority;   // of a target in absolute form; otherwise empty
  std::string origin_form; // path and query, or "*"
};

/// Accepts the origin, absolute and asterisk forms of RFC 9112, 3.2. Empty: any other form, or a fragment.
std::optional<request_target> parse_target(std::string_view target);

/// Decodes the escapes that a client may add to any path, such as those of spaces and non-ASCII letters. Escapes of
/// delimiters, ASCII letters and digits stay.
std::string comparable_path(std::string_view path);

/// Every path that a server might derive from `origin_form`, the literal one first; letter case is left as it is.
/// Empty: one of them has a NUL or a dot segment, whose effect depends on the server, or there are too many to check.
std::vector<std::string> path_readings(std::string_view origin_form);

/// Fully decoded, in lower case, and with single forward slashes.
std::string folded_path(std::string_view path);

} // namespace sluice::gate
