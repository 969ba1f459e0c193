#include "services/delivery/receiver_client.hpp"

#include "base/core/text/ascii.hpp"
#include "base/core/text/letters.hpp"
#include "base/core/time/wall_clock.hpp"
#include "base/net/response.hpp"
#include "domain/privacy/free_text.hpp"
#include "platform/version/version.hpp"
#include "services/delivery/feed_text.hpp"
#include "services/delivery/mail_message.hpp"
#include "services/delivery/notice_mail.hpp"
#include "services/delivery/webhook.hpp"

#include <algorithm>

namespace sluice::delivery {

namespace {

constexpr std::chrono::seconds receiver_timeout{15};
constexpr std::chrono::seconds retry_after_max{3'600};
constexpr std::size_t receiver_connections_kept = 1'024;

/// Servers also refuse a recipient because they do not relay, or do not like the sender. Their codes of RFC 3463 tell which.
bool is_about_recipient(const std::string& reply) {
  auto has = [lower = ascii_lower_case(reply)](const char* word) { return lower.find(word) != std::string::npos; };
  if (reply.starts_with('5') && reply.find("5.") == 4)
    return has("5.1.1") || has("5.1.2") || has("5.1.3") || has("5.1.6") || has("5.2.1");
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

net::mail_request mail_request_for(const domain::consumer_terms& terms, const receiver_secrets& secrets,
                                   const feed_line& line, const mail_message* mail, bool is_allowed_host) {
  net::mail_request m;
  m.login = secrets.current;
  m.needs_tls = !m.login.empty() || !is_allowed_host;
  m.from = terms.sender;
  m.to = line.for_customer->user;
  const auto& notice = *line.for_customer;
  auto content = mail != nullptr ? *mail
                 : line.placed   ? mail_of(notice, *line.placed)
                                 : mail_message{notice.user, notice.subject, notice.text};
  m.text = mail_text(content, terms.sender, terms.sender_name, fact_text(line.id), net::http_date());
  return m;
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
  auto route = route_to(terms.url, settings_);
  auto routed = [&](auto request) {
    request.url = terms.url;
    request.may_connect = route.may_connect;
    request.group = group;
    if (route.uses_proxy) {
      request.proxy = settings_.proxy;
      request.proxy_login = settings_.proxy_login;
    }
    return request;
  };
  auto finish = [done, host = route.host](const auto& response) { done(attempt_of(response, host)); };
  bool has_begun =
      terms.is_mail()
          ? client_.send_mail(routed(mail_request_for(terms, secrets, line, mail, !route.may_connect)), finish)
          : client_.send(routed(signed_request(terms, secrets, line)), finish);
  if (!has_begun)
    done({attempt_status::failed, "this node has too many deliveries in progress"});
}

} // namespace sluice::delivery
