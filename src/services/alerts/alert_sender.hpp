// Sends notifications and heartbeats.
#pragma once

#include "base/net/http_client.hpp"
#include "services/alerts/alert_format.hpp"
#include "services/delivery/receiver_address.hpp"

#include <functional>
#include <string>
#include <vector>

namespace sluice::alerts {

destination_id id_of(const destination& d);
/// A URL's scheme, host and port. Its path and query often contain a secret.
std::string public_part(const std::string& url);

/// Has a thread and connections of its own, so that busy webhooks of the feed cannot delay an alert. Thread-safe.
class alert_sender {
public:
  /// Called once, on any thread, unless the sender stops. The failure's cause; empty: delivered.
  using callback = std::function<void(std::string)>;

  /// `settings` must outlive the sender.
  alert_sender(const alert_settings& settings, delivery::outbound_settings outbound);

  void send(const destination& to, const std::vector<alert>& all, const origin& from, const callback& done);
  void send_heartbeat(const callback& done);

  void stop() { client_.stop(); }

private:
  void send_request(net::http_request request, const callback& done);
  void send_mail(const destination& to, const message& m, const callback& done);

  const alert_settings& settings_;
  delivery::outbound_settings outbound_;
  net::async_http_client client_;
};

} // namespace sluice::alerts
