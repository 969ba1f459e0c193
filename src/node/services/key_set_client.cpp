#include "node/services/key_set_client.hpp"

#include "base/logging/logging.hpp"

namespace sluice::node {

namespace {

constexpr std::size_t key_downloads_max = 100;

result<std::string> key_set_in(net::http_response response, const std::string& host) {
  constexpr auto failed = errc::identity_provider_unavailable;
  if (response.obstacle == net::connect_obstacle::forbidden)
    return {failed, "jwksUrl " + delivery::private_host_text(host)};
  if (response.error != net::http_error::none)
    return {failed, std::move(response.cause)};
  if (!response.is_success())
    return {failed, "jwksUrl responds with status " + std::to_string(response.status) +
                        (response.status / 100 == 3 ? "; redirects are not followed, so use the final URL" : "")};
  return std::move(response.body);
}

} // namespace

key_set_client::key_set_client(delivery::outbound_settings outbound, auth::identity_keys& keys)
    : outbound_{std::move(outbound)}, keys_{keys}, client_{key_downloads_max} {
  keys_.connect({.download = [this](const std::string& url, const auto& done) { download(url, done); },
                 .now = [] { return std::chrono::steady_clock::now(); },
                 .warn = [](const std::string& what) { logging::warn("{}", what); }});
}

key_set_client::~key_set_client() {
  client_.stop();
  keys_.disconnect();
}

void key_set_client::download(const std::string& url, const std::function<void(result<std::string>)>& done) {
  auto route = delivery::route_to(url, outbound_);
  net::http_request request;
  request.url = url;
  request.headers = {"User-Agent: sluice", "Accept: application/json"};
  request.timeout = std::chrono::seconds{5};
  request.response_bytes_max = 1 << 20;
  request.may_connect = route.may_connect;
  if (route.uses_proxy) {
    request.proxy = outbound_.proxy;
    request.proxy_login = outbound_.proxy_login;
  }
  auto on_response = [done, host = route.host](net::http_response response) {
    done(key_set_in(std::move(response), host));
  };
  if (!client_.send(std::move(request), std::move(on_response)))
    done(error{errc::overloaded, "too many key sets are being downloaded"});
}

} // namespace sluice::node
