// Reads and edits a file with sluiced's options. Comments and the lines that are not edited stay.
#pragma once

#include "platform/configuration/shared_options.hpp"

#include <filesystem>

namespace sluice::ctl {

class config_editor {
public:
  /// Throws `failure` if the file cannot be read, or has a line that is no option.
  explicit config_editor(std::filesystem::path file);

  /// Empty: it is not set.
  std::string value_of(const std::string& name) const;
  /// The options that a cluster shares, with the content of the files that they name. `is_strict` refuses all others.
  configuration::values shared_values(bool is_strict) const;

  /// For an option outside sections.
  void set(const std::string& name, const std::string& value);
  /// Turns its line into a comment, and also the header of a section that has no other option.
  void remove(const std::string& name);

  std::string text() const;

private:
  [[noreturn]] void refuse(std::size_t line, const std::string& why) const;

  std::filesystem::path file_;
  std::vector<configuration::config_line> lines_;
  std::vector<std::string> names_; // one for each line
};

} // namespace sluice::ctl
