#include "services/alerts/alert_sender.hpp"

#include "base/core/hash/hash.hpp"
#include "base/core/time/wall_clock.hpp"
#include "base/net/response.hpp"
#include "platform/rpc/request_id.hpp"
#include "platform/version/version.hpp"
#include "services/delivery/mail_message.hpp"
#include "services/delivery/receiver_client.hpp"
#include "services/delivery/webhook.hpp"

namespace sluice::alerts {

namespace {

constexpr std::chrono::seconds request_timeout{10};
constexpr const char* too_busy = "this node has too many alerts in progress";

bool is_this_machine(const std::string& host) {
  return host == "localhost" || host == "127.0.0.1" || host == "::1";
}

/// A mail server or a receiver on this machine is never behind the proxy.
template <class Request>
void set_proxy(Request& request, const delivery::receiver_route& route, const delivery::outbound_settings& outbound) {
  if (!route.uses_proxy || is_this_machine(route.host))
    return;
  request.proxy = outbound.proxy;
  request.proxy_login = outbound.proxy_login;
}

} // namespace

/// Nodes may use different mail servers for one recipient.
destination_id id_of(const destination& d) {
  return hash_of(d.is_mail() ? d.recipient : d.url);
}

std::string public_part(const std::string& url) {
  return url.substr(0, url.find_first_of("/?#", url.find("://") + 3));
}

// Room for a notification and a test to each destination, and for a heartbeat.
alert_sender::alert_sender(const alert_settings& settings, delivery::outbound_settings outbound)
    : settings_{settings}, outbound_{std::move(outbound)}, client_{4 * alert_settings::destinations_max} {}

void alert_sender::send(const destination& to, const std::vector<alert>& all, const origin& from,
                        const callback& done) {
  if (to.is_mail())
    return send_mail(to, message_of(all, from, settings_), done);
  auto now = wall_now();
  net::http_request r;
  r.method = "POST";
  r.url = to.url;
  r.body = webhook_body(all, from, settings_, now);
  r.headers = delivery::webhook_fields(settings_.webhook_keys, "alert_" + rpc::new_request_id(), now, r.body);
  r.headers.emplace_back("Content-Type: application/json");
  send_request(std::move(r), done);
}

void alert_sender::send_heartbeat(const callback& done) {
  net::http_request r;
  r.url = settings_.heartbeat_url;
  send_request(std::move(r), done);
}

void alert_sender::send_request(net::http_request request, const callback& done) {
  auto route = delivery::route_to(request.url, outbound_);
  set_proxy(request, route, outbound_);
  request.headers.push_back(std::string{"User-Agent: Sluice/"} + version::program_version());
  request.timeout = request.connect_timeout = request_timeout;
  request.response_bytes_max = SIZE_MAX;
  request.on_body = [](std::string_view) { return true; };
  auto finish = [done, host = route.host](const net::http_response& r) { done(delivery::attempt_of(r, host).reason); };
  if (!client_.send(std::move(request), finish))
    done(too_busy);
}

void alert_sender::send_mail(const destination& to, const message& m, const callback& done) {
  auto route = delivery::route_to(to.url, outbound_);
  delivery::mail_message content;
  content.to = to.recipient;
  content.subject = m.subject;
  content.text = m.text;
  net::mail_request mail;
  mail.url = to.url;
  mail.login = settings_.mail_login;
  mail.needs_tls = !mail.login.empty() || (route.may_connect && !is_this_machine(route.host));
  mail.from = settings_.mail_sender;
  mail.to = to.recipient;
  mail.text = delivery::mail_text(content, mail.from, "Sluice", "alert-" + rpc::new_request_id(), net::http_date());
  set_proxy(mail, route, outbound_);
  auto finish = [done, host = route.host](const net::mail_response& r) { done(delivery::attempt_of(r, host).reason); };
  if (!client_.send_mail(std::move(mail), finish))
    done(too_busy);
}

} // namespace sluice::alerts
