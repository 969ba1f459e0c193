// Alerts as JSON and as text. Pure functions.
#pragma once

#include "base/json/document.hpp"
#include "services/alerts/alert_settings.hpp"

#include <string>
#include <vector>

namespace sluice::alerts {

/// The sender of a notification.
struct origin {
  std::string node{};
  std::string cluster{}; // its id; empty before the bootstrap
};

/// Where a node with this HTTP address serves the runbook. `host_name` replaces an address that stands for all interfaces.
std::string own_runbook_url(const std::string& address, bool has_tls, const std::string& host_name);

/// The section of the runbook at `runbook_url` about this code.
std::string runbook_link(const std::string& runbook_url, std::string_view code);

/// An array, as in GET /admin/v1/alerts and in webhooks.
void write_alerts(json::json_writer& w, const std::vector<alert>& all, const alert_settings& settings);

struct message {
  std::string subject{}; // one line
  std::string text{};
};

/// `all` is not empty, and has the most important alert first.
message message_of(const std::vector<alert>& all, const origin& from, const alert_settings& settings);
std::string webhook_body(const std::vector<alert>& all, const origin& from, const alert_settings& settings,
                         wall_time now);

/// The content of the state file.
std::string encode_open_alerts(const std::vector<open_alert>& all);
/// A damaged file gives no alerts.
std::vector<open_alert> decode_open_alerts(std::string_view text);

} // namespace sluice::alerts
