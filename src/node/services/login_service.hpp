// The node's OpenID Connect clients, on one HTTP client.
#pragma once

#include "domain/model/publications.hpp"
#include "node/config/config.hpp"
#include "platform/diagnosis/observation.hpp"
#include "services/login/oidc_client.hpp"

#include <deque>
#include <optional>
#include <vector>

namespace sluice::node {

class login_service {
public:
  explicit login_service(const config& settings);

  ~login_service() { stop(); }

  login_service(const login_service&) = delete;
  login_service& operator=(const login_service&) = delete;

  std::vector<login::oidc_client*> clients();
  /// Once a second: asks a provider that is down again, so that its finding ends.
  void look();
  std::vector<diagnosis::login_observation> observe() const;
  /// No callback runs afterwards.
  void stop();

private:
  std::deque<login::oidc_client> clients_;
  std::optional<net::async_http_client> http_; // none without a provider
};

} // namespace sluice::node
