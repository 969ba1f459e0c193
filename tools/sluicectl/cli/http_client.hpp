// The HTTP connection to a node. Turns transport errors into failures that name the cause and the fix.
#pragma once

#include "base/net/http_client.hpp"
#include "sluicectl/cli/failure.hpp"

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace sluice::ctl {

/// http://host[:port], or https:// if the node has a certificate.
struct node_address {
  std::string host;
  std::string port;
  bool is_secure = false;

  /// "http://127.0.0.1:8080"
  std::string text() const;
  /// "127.0.0.1:8080"
  std::string host_and_port() const;
  bool is_loopback() const;
};

/// Empty if `url` is not such an address.
std::optional<node_address> address_from(std::string_view url);

/// Which certificate to accept over https.
struct tls_trust {
  std::filesystem::path authority; // PEM; empty: the authorities this machine trusts
  std::string name;                // name the certificate must have; empty: the host of the address
};

enum class verb : std::uint8_t { get, post, put, patch, delete_ };

struct http_request {
  verb method = verb::get;
  std::string target;
  std::string body;                           // JSON
  std::string key;                            // admin key; empty: none
  std::chrono::milliseconds patience{30'000}; // for the whole answer
  std::string idempotency_key = {};
};

struct http_answer {
  unsigned status = 0;
  std::string body;
  std::map<std::string, std::string> fields; // by lower-case name
};

class http_client {
public:
  explicit http_client(node_address address, tls_trust trust = {})
      : address_{std::move(address)}, trust_{std::move(trust)} {}

  const node_address& address() const { return address_; }

  /// Throws `failure` (unreachable, not_ready) if there is no answer. Calls `waiting` ten times a second while it waits.
  http_answer send(const http_request& request, const std::function<void()>& waiting = {});

private:
  [[noreturn]] void fail(const http_request& request, const net::http_response& response) const;

  /// The name that the node's certificate must have.
  const std::string& server_name() const { return trust_.name.empty() ? address_.host : trust_.name; }

  node_address address_;
  tls_trust trust_;
  net::http_client client_;
};

} // namespace sluice::ctl
