// The options for alerts.
#pragma once

#include "node/config/config.hpp"

#include <CLI/App.hpp>

#include <cstdint>
#include <string>
#include <vector>

namespace sluice::node {

/// Owns what its options write to, so it must live until `read`.
class monitoring_options {
public:
  void add_to(CLI::App& app);
  /// Call after parsing. Reads the secret files too. Throws `option_error`.
  void read(config& to) const;

private:
  void read_webhooks(alerts::alert_settings& to) const;
  void read_mail(alerts::alert_settings& to) const;

  std::vector<std::string> webhooks_;
  std::string secret_file_;
  std::vector<std::string> recipients_;
  std::string sender_;
  std::string mail_server_;
  std::string login_file_;
  std::string language_ = "en";
  std::string severity_ = "warning";
  std::string runbook_url_;
  std::string heartbeat_;
  std::uint64_t after_seconds_ = 20;
  std::uint64_t repeat_seconds_ = 14'400;
  std::uint64_t heartbeat_seconds_ = 60;
  std::uint64_t stall_seconds_ = 300;
};

} // namespace sluice::node
