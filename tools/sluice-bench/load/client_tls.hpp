// The client's side of TLS, for nodes that the benchmark started itself. It verifies no certificate and resumes no
// session, so that every connection costs the node a full handshake.
#pragma once

#include <memory>

struct ssl_st;

namespace sluice::bench {

struct tls_deleter {
  void operator()(ssl_st* ssl) const;
};

using tls_connection = std::unique_ptr<ssl_st, tls_deleter>;

/// The first read or write performs the handshake. Throws std::runtime_error.
tls_connection start_tls(int fd);

} // namespace sluice::bench
