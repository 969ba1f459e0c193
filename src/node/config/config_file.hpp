// The file given with --config, as people and word processors leave it.
#pragma once

#include "node/config/config_accounts.hpp"

#include <CLI/App.hpp>
#include <CLI/Config.hpp>

#include <istream>
#include <map>
#include <string>
#include <vector>

namespace sluice::node {

/// One "name = value" a line, as in TOML; the only sections are [payment.NAME]. Reads byte-order marks, typographic quotes around a value and no-break
/// spaces; refuses with its line what is no option, has no value, or stands twice. An empty string ("") leaves an option without a
/// default unset; for any other it is refused, because the default would apply unnoticed.
class config_file final : public CLI::ConfigTOML {
public:
  explicit config_file(const CLI::App& app) : app_{app} {}

  /// Stores the file's value for this option in `to` and leaves the option unset, so that the caller can tell the file from
  /// the command line.
  void divert(const std::string& name, std::string& to) { diverted_[name] = &to; }

  /// Allows sections [payment.NAME], and appends them to `to`. A node's option counts as that wherever it stands, so that a
  /// line can be appended to any file.
  void collect_accounts(std::vector<written_account>& to) { accounts_ = &to; }

  std::vector<CLI::ConfigItem> from_config(std::istream& input) const override;

private:
  std::string complaint_about_unknown(const std::string& name, bool is_in_account) const;

  const CLI::App& app_;
  std::map<std::string, std::string*> diverted_;
  std::vector<written_account>* accounts_ = nullptr;
};

} // namespace sluice::node
