// Splits a configuration file into its lines, for sluiced and for sluicectl.
#pragma once

#include "base/core/result.hpp"

#include <optional>
#include <string>
#include <vector>

namespace sluice::configuration {

struct config_line {
  std::string text = {};   // as written, without the line break
  std::string header = {}; // "[payment.shop]", if it begins a section
  std::string name = {};   // of an option
  bool has_equals = false;
  bool is_quoted = false;
  std::optional<std::string> value = {}; // empty: its quotes make no sense

  bool is_option() const { return has_equals || !name.empty(); }

  /// The NAME of a header [KIND.NAME].
  std::optional<std::string> section_of(std::string_view kind) const;
};

/// All lines, comments and blank ones too. Reads byte-order marks, any line breaks, typographic quotes around a value and
/// no-break spaces. The error completes "the file ...".
result<std::vector<config_line>> config_lines(std::string text);

/// The line that sets the option.
std::string line_for(std::string_view name, std::string_view value);

} // namespace sluice::configuration
