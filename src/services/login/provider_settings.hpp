// An OpenID Connect provider as the node's configuration describes it.
#pragma once

#include <chrono>
#include <string>

namespace sluice::login {

struct provider_settings {
  std::string name;
  std::string issuer;
  std::string client_id;
  std::string client_secret = {}; // empty: a public client
  std::string label = {};         // for people
  std::string scope = "openid profile email";
  std::string user_claim = "sub";
  std::string ca_file = {};
  std::string public_url = {};  // where buyers sign in
  std::string console_url = {}; // and staff
  bool asks_userinfo = true;
  std::chrono::seconds lifetime = std::chrono::hours{24};
};

} // namespace sluice::login
