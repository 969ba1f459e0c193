// Event files in a temporary folder, read as sluicectl reads them.
#pragma once

#include "sluicectl/events/event_text.hpp"
#include "support/temp_folder.hpp"

#include <fstream>
#include <string>
#include <vector>

namespace sluice::test {

struct event_files {
  std::string write(const std::string& name, const std::string& text) const {
    auto path = (folder.path() / name).string();
    std::ofstream{path, std::ios::binary} << text;
    return path;
  }

  std::vector<ctl::loaded_event> read(const std::string& text) const {
    return ctl::read_events({write("e.yaml", text)});
  }

  domain::event_definition definition(const std::string& text) const { return read(text).front().definition; }

  /// "file:line pointer detail" of each mistake, one a line.
  std::string mistakes(const std::string& text) const {
    std::string told;
    try {
      read(text);
    } catch (const ctl::failure& why) {
      for (const auto& m : why.mistakes())
        told += m.file.substr(m.file.rfind('/') + 1) + ":" + std::to_string(m.line) + " " + m.pointer + " " + m.detail +
                "\n";
    }
    return told;
  }

  /// "pointer detail" of each warning, one a line.
  static std::string lines(const std::vector<domain::definition_error>& doubts) {
    std::string told;
    for (const auto& doubt : doubts)
      told += doubt.pointer + " " + doubt.detail + "\n";
    return told;
  }

  /// Throws if `from` does not occur.
  static std::string with(std::string text, const std::string& from, const std::string& to) {
    return text.replace(text.find(from), from.size(), to);
  }

  temp_folder folder;
};

} // namespace sluice::test
