#include "services/payments/curl_transport.hpp"

namespace sluice::payments {

namespace {

constexpr milliseconds curl_connect_timeout{5'000};

call_result no_free_connection() {
  return {{}, call_failure::busy, "too many calls to the provider are in progress"};
}

} // namespace

call_failure failure_of(const net::http_response& response) {
  using net::http_error;
  if (response.obstacle != net::connect_obstacle::none)
    return response.obstacle == net::connect_obstacle::dns ? call_failure::dns : call_failure::proxy;
  switch (response.error) {
  case http_error::none:
    return call_failure::none;
  case http_error::unreachable:
    return call_failure::connect;
  case http_error::bad_ca_file:
    return call_failure::ca_file;
  case http_error::untrusted:
    return call_failure::untrusted;
  case http_error::not_tls:
    return call_failure::tls;
  case http_error::timed_out:
    return call_failure::timeout;
  default:
    return call_failure::broken;
  }
}

curl_transport::curl_transport(const account_settings& account, std::size_t calls_max, std::size_t response_bytes_max)
    : slow_max_{calls_max - calls_max / 4}, client_{calls_max, calls_max} {
  template_.url = account.url;
  template_.connect_timeout = curl_connect_timeout;
  template_.response_bytes_max = response_bytes_max;
  template_.ca_file = account.ca_file;
  template_.proxy = account.proxy;
  template_.proxy_login = account.proxy_login;
}

void curl_transport::send(http_call call, call_limits limits, callback done) {
  std::size_t slow = limits.is_slow ? 1 : 0;
  if (slow_.fetch_add(slow) >= slow_max_ && limits.is_slow) {
    slow_ -= slow;
    return done(no_free_connection());
  }
  auto request = template_;
  request.method = std::move(call.method);
  request.url += call.target;
  request.may_be_resent = request.method == "GET";
  request.headers = std::move(call.headers);
  request.body = std::move(call.body);
  request.timeout = limits.timeout;
  auto finish = [this, slow, done](net::http_response r) {
    slow_ -= slow;
    auto failure = failure_of(r);
    done({{r.status, std::move(r.headers), std::move(r.body)}, failure, std::move(r.cause)});
  };
  if (client_.send(std::move(request), std::move(finish)))
    return;
  slow_ -= slow;
  done(no_free_connection());
}

} // namespace sluice::payments
