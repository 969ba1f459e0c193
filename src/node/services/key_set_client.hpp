// Downloads the key sets of identity providers, by the same routes and with the same address check as webhooks.
#pragma once

#include "base/net/http_client.hpp"
#include "platform/auth/identity_keys.hpp"
#include "services/delivery/receiver_address.hpp"

namespace sluice::node {

class key_set_client {
public:
  /// Connects itself to `keys`, which must outlive it.
  key_set_client(delivery::outbound_settings outbound, auth::identity_keys& keys);
  ~key_set_client();
  key_set_client(const key_set_client&) = delete;
  key_set_client& operator=(const key_set_client&) = delete;

private:
  void download(const std::string& url, const std::function<void(result<std::string>)>& done);

  delivery::outbound_settings outbound_;
  auth::identity_keys& keys_;
  net::async_http_client client_;
};

} // namespace sluice::node
