#include "services/delivery/receiver_client.hpp"

#include "base/core/text/ascii.hpp"
#include "base/core/text/letters.hpp"
#include "base/core/time/wall_clock.hpp"
#include "base/net/response.hpp"
#include "domain/model/privacy/free_text.hpp"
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

/// The code of RFC 3463, which directly follows the reply code (RFC 2034). Empty: there is none.
std::string enhanced_status(const std::string& reply) {
  constexpr std::size_t at = 4;
  if (reply.size() < at + 2 || reply[at] != reply.front() || reply[at + 1] != '.')
    return {};
  return reply.substr(at, reply.find_first_not_of("0123456789.", at) - at);
}

bool has_status(const std::string& reply, std::initializer_list<std::string_view> codes) {
  return std::ranges::count(codes, enhanced_status(reply)) > 0;
}

bool mentions(const std::string& reply, std::initializer_list<std::string_view> words) {
  return std::ranges::any_of(
      words, [lower = ascii_lower_case(reply)](auto word) { return lower.find(word) != std::string::npos; });
}

/// Servers also refuse a recipient because they do not relay, or do not like the sender.
bool is_about_recipient(const std::string& reply) {
  if (!enhanced_status(reply).empty())
    return has_status(reply, {"5.1.1", "5.1.2", "5.1.3", "5.1.6", "5.1.10", "5.2.1"});
  return reply.starts_with("550") && !mentions(reply, {"relay", "sender", "auth"});
}

/// Unlike a full mailbox or greylisting, it holds for all mail.
bool is_throttling(const net::mail_response& r) {
  if (r.code / 100 != 4 || has_status(r.reply, {"4.2.2", "4.7.12"}))
    return false;
  return r.code == 421 || r.code == 432 || r.stage == net::smtp_stage::sender ||
         has_status(r.reply, {"4.3.2", "4.4.5", "4.7.28", "4.7.500"}) ||
         mentions(r.reply,
                  {"throttl", "too many", "too much", "too fast", "rate limit", "rate exceeded", "limit exceeded"});
}

attempt failed_mail(const net::mail_response& response) {
  using enum attempt_status;
  using stage = net::smtp_stage;
  const auto& reply = response.reply;
  if (response.stage <= stage::sender) // the reply cannot name the recipient
    return {unreachable, (response.cause.empty() ? "the server refuses the sender" : response.cause) +
                             (reply.empty() ? "" : ": " + reply)};
  if (!response.cause.empty())
    return {failed, response.cause + (reply.empty() ? "" : std::string{domain::server_said_text} + reply)};
  if (response.stage != stage::recipient)
    return {rejected, std::string{domain::mail_refused_text} + reply};
  return {is_about_recipient(reply) ? refused : rejected, std::string{domain::recipient_refused_text} + reply};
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
  if (response.is_forbidden)
    return forbidden_attempt(host);
  if (response.is_accepted())
    return {};
  auto result = failed_mail(response);
  if (is_throttling(response))
    result.status = attempt_status::throttled;
  return result;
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
  request.text =
      mail_text(mail, terms.sender, terms.sender_name, id, net::http_date(), settings_.is_test ? "[TEST] " : "");
  auto finish = [done, host = route.host](const net::mail_response& response) { done(attempt_of(response, host)); };
  if (!client_.send_mail(routed(std::move(request), terms.url, route, settings_, group), finish))
    done(overloaded_attempt());
}

} // namespace sluice::delivery
