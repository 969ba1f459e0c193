// Parses YAML (1.2 core schema, strictly) and JSON into documents whose values know their lines.
#pragma once

#include "base/json/document.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace sluice::json {

struct text_limits {
  std::size_t depth_max = 32;
  // Includes values repeated by aliases, so that a small file cannot become a huge document.
  std::size_t values_max = 4'000'000;
  std::size_t text_bytes_max = 64 * 1024 * 1024; // of all keys and strings, likewise
};

/// Where parsing failed, and why.
struct text_error {
  int line = 0;
  std::string detail;
};

/// Reads one YAML document. Refuses duplicate keys and tags. "yes" and "012" are strings, since YAML readers disagree about
/// them.
std::optional<text_error> parse_yaml(std::string_view text, document& to, const text_limits& limits = {});

/// Reads JSON and stores the line of each value.
std::optional<text_error> parse_json_with_lines(std::string_view text, document& to, const text_limits& limits = {});

} // namespace sluice::json
