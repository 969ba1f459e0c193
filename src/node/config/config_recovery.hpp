// The options for backups, restores and faulty log entries.
#pragma once

#include "node/config/config.hpp"

#include <CLI/App.hpp>

namespace sluice::node {

/// Owns what its options write to, so it must live until `read`.
class recovery_options {
public:
  explicit recovery_options(config& to) : to_{to} {}

  void add_to(CLI::App& app);
  /// Call after parsing, once the proxy's settings are read. Throws `option_error`.
  void read() const;

private:
  void add_backup_options(CLI::App& app);
  void add_restore_options(CLI::App& app);
  backup::destination_settings destination_at(const char* option, const std::string& written) const;
  void read_backups() const;
  void read_restore() const;

  config& to_;
  std::uint64_t backup_seconds_ = 0;
  std::uint32_t backups_kept_ = 14;
  std::vector<std::string> backup_recipients_;
  std::string destination_;
  std::string login_file_;
  std::string region_;
  std::string ca_file_;
  std::uint64_t retention_seconds_ = 604'800;
  std::optional<std::string> recovered_;
  std::optional<std::string> verified_;
  std::optional<std::string> until_;
  std::vector<std::string> forced_suspensions_;
};

} // namespace sluice::node
