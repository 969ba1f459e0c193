// The file given with --config, as people and word processors leave it.
#pragma once

#include "node/config/config_accounts.hpp"
#include "platform/configuration/config_lines.hpp"

#include <CLI/App.hpp>
#include <CLI/Config.hpp>

#include <istream>
#include <map>
#include <string>
#include <vector>

namespace sluice::node {

/// One "name = value" a line, as in TOML; the only sections are those of `collect`. Reads byte-order marks, typographic quotes around a value and no-break
/// spaces; refuses with its line what is no option, has no value, or stands twice. An empty string ("") leaves an option without a
/// default unset; for any other it is refused, because the default would apply unnoticed.
class config_file final : public CLI::ConfigTOML {
public:
  explicit config_file(const CLI::App& app) : app_{app} {}

  /// Stores the file's value for this option in `to` and leaves the option unset, so that the caller can tell the file from
  /// the command line.
  void divert(const std::string& name, std::string& to) { diverted_[name] = &to; }

  /// Allows this kind of section, and appends them to `to`. A node's option counts as that wherever it stands, so that a
  /// line can be appended to any file.
  void collect(const section_kind& kind, std::vector<written_account>& to) { sections_.push_back({&kind, &to}); }

  std::vector<CLI::ConfigItem> from_config(std::istream& input) const override;

  /// The options outside sections, as the file has them.
  const std::map<std::string, std::string>& written() const { return written_; }

private:
  struct section_list {
    const section_kind* kind;
    std::vector<written_account>* all;
  };

  /// Appends the section that this header begins. Null: no kind has such a header.
  const section_list* begin_section(const configuration::config_line& line, const std::string& origin) const;
  /// `within` is null outside a section.
  std::string complaint_about_unknown(const std::string& name, const section_list* within) const;

  const CLI::App& app_;
  std::map<std::string, std::string*> diverted_;
  std::vector<section_list> sections_;
  mutable std::map<std::string, std::string> written_;
};

} // namespace sluice::node
