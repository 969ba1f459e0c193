// HTTP/1.1 clients on libcurl. They accept only http and https URLs, always verify
// certificates, follow no redirects and ignore proxy settings in the environment.
#pragma once

#include "base/net/mail.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::net {

struct http_request {
  /// By default only GET and `is_idempotent` reuse a connection. libcurl resends a request when a reused connection turns out to be closed, and any other
  /// request may already have taken effect.
  std::string method = "GET";
  std::string url = {};
  std::vector<std::string> headers = {}; // "Name: value"
  std::string body = {};
  std::chrono::milliseconds timeout{30'000};         // for the whole exchange
  std::chrono::milliseconds connect_timeout{30'000}; // for DNS, TCP and the TLS handshake
  std::size_t response_bytes_max = 64 * 1024;        // of the body
  std::string ca_file = {};                          // PEM; empty: the system's certificate authorities
  std::string connect_to = {}; // "host:port" to connect to; the certificate must still match the URL's host
  /// If set, receives the body piece by piece instead of `http_response::body`. Returns false to cancel. Must not throw.
  std::function<bool(std::string_view)> on_body = {};
  bool is_idempotent = false;   // the server recognises a repeat, as by an idempotency key
  std::string proxy = {};       // URL of an HTTP proxy; empty: connect directly
  std::string proxy_login = {}; // "USER:PASSWORD"
  /// With a proxy, the client resolves the host itself and asks for a tunnel to an accepted address.
  address_filter may_connect = {};
  std::uint64_t group = 0;    // see async_http_client::cancel
  std::string aws_scope = {}; // "REGION:SERVICE" for an AWS Signature Version 4; empty: none
  std::string aws_login = {}; // "KEY:SECRET"
  /// False: it reuses a connection, but fails as `broken` where libcurl would resend it. For a caller with its own retries.
  bool may_be_resent = true;
};

enum class http_error : std::uint8_t {
  none,        // a complete response arrived, with any status
  unreachable, // invalid URL, failed DNS lookup, or no connection in time; nothing was sent
  bad_ca_file,
  untrusted, // the certificate failed verification
  not_tls,   // the TLS handshake failed for another reason
  not_http,
  timed_out, // after connecting
  too_large,
  cancelled,
  broken, // the connection ended before the response was complete
};

/// Why there was no connection, where that is more specific than the `http_error`.
enum class connect_obstacle : std::uint8_t {
  none,
  dns,
  proxy,     // it is unreachable, or did not open the tunnel
  forbidden, // by `may_connect`
};

struct http_response {
  http_error error = http_error::none;
  std::string cause;                          // of the error, for people
  unsigned status = 0;                        // 0 after an error
  std::map<std::string, std::string> headers; // by lower-case name; the first value of each
  std::string body;
  connect_obstacle obstacle = connect_obstacle::none;
  std::chrono::seconds retry_after{}; // by the Retry-After header

  bool is_success() const { return status / 100 == 2; }
};

inline http_response cancelled_response() {
  return {http_error::cancelled, "cancelled", 0, {}, {}};
}

class curl_loop;

/// Blocks. Keeps one connection between calls. For one thread at a time.
class http_client {
public:
  http_client();
  ~http_client();
  http_client(http_client&&) noexcept;
  http_client& operator=(http_client&&) noexcept;

  /// Calls `keep_waiting` ten times a second, and cancels the request when it returns false.
  http_response send(http_request request, const std::function<bool()>& keep_waiting = {});

private:
  std::unique_ptr<curl_loop> transfers_;
};

/// Runs requests and mails concurrently on one thread of its own. Thread-safe. The destructor drops unfinished requests without
/// calling their callbacks.
class async_http_client {
public:
  using callback = std::function<void(http_response)>;

  /// `connections_kept` connections stay open for later requests.
  explicit async_http_client(std::size_t in_flight_max, std::size_t connections_kept = 1);
  ~async_http_client();

  /// Ends the thread: no callback runs after this call. For the owner's thread.
  void stop();

  /// Never blocks. Calls `done` once, on the client's thread. Returns false, and never calls `done`, if `in_flight_max`
  /// requests are unfinished.
  bool send(http_request request, callback done);
  bool send_mail(mail_request request, std::function<void(mail_response)> done);

  /// Never blocks. Ends the group's earlier requests and mails as cancelled.
  void cancel(std::uint64_t group);

private:
  struct worker;

  std::unique_ptr<worker> worker_;
};

} // namespace sluice::net
