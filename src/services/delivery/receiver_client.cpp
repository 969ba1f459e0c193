#include "services/delivery/receiver_client.hpp"

#include "base/core/text/ascii.hpp"
#include "base/core/text/letters.hpp"
#include "base/core/time/wall_clock.hpp"
#include "base/net/response.hpp"
#include "domain/privacy/free_text.hpp"
#include "platform/version/version.hpp"
#include "services/delivery/feed_text.hpp"
#include "services/delivery/mail_message.hpp"
#include "services/delivery/notices/notice_mail.hpp"
#include "services/delivery/webhook.hpp"

#include <algorithm>
#include <array>

namespace sluice::delivery {

namespace {

constexpr std::chrono::seconds receiver_timeout{15};
constexpr std::chrono::seconds retry_after_max{3'600};
constexpr std::size_t receiver_connections_kept = 1'024;

/// Servers also refuse a recipient because they do not relay, or do not like the sender. Their codes of RFC 3463 tell which.
bool is_about_recipient(const std::string& reply) {
  auto has = [lower = ascii_lower_case(reply)](const char* word) { return lower.find(word) != std::string::npos; };
  constexpr std::size_t status_at = 4; // directly after the reply code (RFC 2034)
  constexpr auto of_recipient =
      std::to_array<std::string_view>({"5.1.1", "5.1.2", "5.1.3", "5.1.6", "5.1.10", "5.2.1"});
  if (reply.starts_with('5') && reply.find("5.") == status_at) {
    auto status = reply.substr(status_at, reply.find_first_not_of("0123456789.", status_at) - status_at);
    return std::ranges::count(of_recipient, status) > 0;
  }
  return reply.starts_with("550") && !has("relay") && !has("sender") && !has("auth");
}

attempt forbidden_attempt(const std::string& host) {
  return {attempt_status::unreachable, "the address " + private_host_text(host)};
}

net::http_request signed_request(const domain::consumer_terms& terms, const receiver_secrets& secrets,
                                 const feed_line& line) {
  auto now = wall_now();
  std::vector<std::string> keys{webhook_key(secrets.current).value_or("")};
  if (auto previous = webhook_key(secrets.previous); previous && now < terms.previous_secret_until)
    keys.push_back(*previous);
  net::http_request r;
  r.method = "POST";
  r.headers = webhook_fields(keys, fact_text(line.id), now, line.json);
  r.headers.emplace_back("Content-Type: application/json");
  r.headers.push_back(std::string{"User-Agent: Sluice/"} + version::program_version());
  r.body = line.json;
  r.timeout = r.connect_timeout = receiver_timeout;
  r.response_bytes_max = SIZE_MAX;
  r.on_body = [](std::string_view) { return true; };
  r.is_idempotent = true; // by its webhook-id
  return r;
}

template <class Request>
Request routed(Request request, const std::string& url, const receiver_route& route, const outbound_settings& settings,
               std::uint64_t group) {
  request.url = url;
  request.may_connect = route.may_connect;
  request.group = group;
  if (route.uses_proxy) {
    request.proxy = settings.proxy;
    request.proxy_login = settings.proxy_login;
  }
  return request;
}

attempt overloaded_attempt() {
  return {attempt_status::failed, "this node has too many deliveries in progress"};
}

} // namespace

attempt attempt_of(const net::http_response& response, const std::string& host) {
  using enum attempt_status;
  if (response.obstacle == net::connect_obstacle::forbidden)
    return forbidden_attempt(host);
  if (response.error != net::http_error::none) {
    bool has_arrived = response.error >= net::http_error::not_http;
    const auto* where = response.obstacle == net::connect_obstacle::proxy ? "through the proxy: "
                        : response.error == net::http_error::unreachable  ? "cannot connect: "
                                                                          : "";
    return {has_arrived ? failed : unreachable, where + on_one_line(response.cause)};
  }
  if (response.is_success())
    return {};
  auto status = response.status;
  bool is_about_record = status == 400 || status == 409 || status == 413 || status == 422;
  return {status == 410     ? gone
          : is_about_record ? rejected
                            : failed,
          "answered " + std::to_string(status) + (status / 100 == 3 ? "; redirects are not followed" : ""),
          std::clamp(response.retry_after, std::chrono::seconds{0}, retry_after_max)};
}

attempt attempt_of(const net::mail_response& response, const std::string& host) {
  using enum attempt_status;
  using stage = net::smtp_stage;
  constexpr unsigned closing = 421;
  if (response.is_forbidden)
    return forbidden_attempt(host);
  if (response.is_accepted())
    return {};
  const auto& reply = response.reply;
  if (!response.cause.empty())
    return {response.stage <= stage::sender ? unreachable : failed,
            response.cause + (reply.empty() ? "" : std::string{domain::server_said_text} + reply)};
  if (response.stage <= stage::sender)
    return {unreachable, "the server refuses the sender: " + reply};
  if (response.stage != stage::recipient)
    return {response.code == closing ? failed : rejected, std::string{domain::mail_refused_text} + reply};
  return {response.code == closing    ? failed
          : is_about_recipient(reply) ? refused
                                      : rejected,
          std::string{domain::recipient_refused_text} + reply};
}

// Cancelled requests count until the client's thread has ended them, hence the margin.
receiver_client::receiver_client(outbound_settings settings)
    : settings_{std::move(settings)}, client_{4 * requests_max, receiver_connections_kept} {}

void receiver_client::send(const domain::consumer_terms& terms, const receiver_secrets& secrets, const feed_line& line,
                           std::uint64_t group, const callback& done, const mail_message* mail) {
  if (terms.is_mail()) {
    const auto& notice = *line.for_customer;
    auto content = mail != nullptr ? *mail
                   : line.placed   ? mail_of(notice, *line.placed)
                                   : mail_message{notice.user, notice.subject, notice.text};
    return send_mail(terms, secrets.current, content, fact_text(line.id), group, done);
  }
  auto route = route_to(terms.url, settings_);
  auto finish = [done, host = route.host](const net::http_response& response) { done(attempt_of(response, host)); };
  if (!client_.send(routed(signed_request(terms, secrets, line), terms.url, route, settings_, group), finish))
    done(overloaded_attempt());
}

void receiver_client::send_mail(const domain::consumer_terms& terms, const std::string& login, const mail_message& mail,
                                const std::string& id, std::uint64_t group, const callback& done) {
  auto route = route_to(terms.url, settings_);
  net::mail_request request;
  request.login = login;
  request.needs_tls = !login.empty() || route.may_connect;
  request.from = terms.sender;
  request.to = mail.to;
  request.text = mail_text(mail, terms.sender, terms.sender_name, id, net::http_date());
  auto finish = [done, host = route.host](const net::mail_response& response) { done(attempt_of(response, host)); };
  if (!client_.send_mail(routed(std::move(request), terms.url, route, settings_, group), finish))
    done(overloaded_attempt());
}

} // namespace sluice::delivery
