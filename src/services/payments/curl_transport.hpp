// Sends a provider's calls with libcurl: verified TLS, keep-alive connections, and the account's proxy and CA file.
#pragma once

#include "base/net/http_client.hpp"
#include "services/payments/transport.hpp"

#include <atomic>

namespace sluice::payments {

/// It has no queue: a call beyond `calls_max` fails at once as `busy`.
class curl_transport final : public transport {
public:
  curl_transport(const account_settings& account, std::size_t calls_max, std::size_t response_bytes_max);

  void send(http_call call, call_limits limits, callback done) override;

  void stop() override { client_.stop(); }

private:
  net::http_request template_;
  std::size_t slow_max_;
  std::atomic<std::size_t> slow_{0};
  net::async_http_client client_; // last, because its thread uses the other members
};

call_failure failure_of(const net::http_response& response);

} // namespace sluice::payments
