#include "node/services/login_service.hpp"

namespace sluice::node {

login_service::login_service(const config& settings) {
  constexpr std::size_t calls_max = 2'000;
  constexpr std::size_t connections_kept = 256;
  if (settings.logins.empty())
    return;
  http_.emplace(calls_max, connections_kept);
  // The provider comes from the node's own configuration, so unlike a webhook it may have a private address.
  auto send = [this, outbound = outbound_of(settings)](net::http_request request, auto done) {
    if (request.url.starts_with("https:") && delivery::route_to(request.url, outbound).uses_proxy) {
      request.proxy = outbound.proxy;
      request.proxy_login = outbound.proxy_login;
    }
    return http_->send(std::move(request), std::move(done));
  };
  for (const auto& provider : settings.logins)
    clients_.emplace_back(provider, send, machine_clock());
}

std::vector<login::oidc_client*> login_service::clients() {
  std::vector<login::oidc_client*> all;
  all.reserve(clients_.size());
  for (auto& client : clients_)
    all.push_back(&client);
  return all;
}

void login_service::stop() {
  if (http_)
    http_->stop();
}

void login_service::look() {
  for (auto& client : clients_)
    if (!client.problems().reason(login::problem::discovery).empty())
      client.with_metadata([](const auto&) {});
}

std::vector<diagnosis::login_observation> login_service::observe() const {
  using enum login::problem;
  std::vector<diagnosis::login_observation> all;
  for (const auto& client : clients_) {
    const auto& problems = client.problems();
    auto& o = all.emplace_back(
        diagnosis::login_observation{client.settings().name, problems.reason(discovery), problems.reason(claims)});
    if (o.failure.empty())
      o.failure = problems.reason(sign_in);
  }
  return all;
}

} // namespace sluice::node
