#include "sluice-bench/load/client_tls.hpp"

#include <openssl/ssl.h>

#include <stdexcept>

namespace sluice::bench {

namespace {

SSL_CTX* new_client_context() {
  auto* context = SSL_CTX_new(TLS_client_method());
  if (context == nullptr)
    throw std::runtime_error{"cannot set up TLS"};
  SSL_CTX_set_mode(context,
                   SSL_MODE_ENABLE_PARTIAL_WRITE | SSL_MODE_ACCEPT_MOVING_WRITE_BUFFER | SSL_MODE_RELEASE_BUFFERS);
  SSL_CTX_set_read_ahead(context, 1);
  // The first choices of browsers. A system's own order may begin with P-384, which costs ten times as much.
  SSL_CTX_set_ciphersuites(context, "TLS_AES_128_GCM_SHA256");
  SSL_CTX_set1_groups_list(context, "X25519:P-256:P-384");
  return context;
}

} // namespace

void tls_deleter::operator()(ssl_st* ssl) const {
  SSL_free(ssl);
}

tls_connection start_tls(int fd) {
  static SSL_CTX* const context = new_client_context();
  tls_connection ssl{SSL_new(context)};
  if (!ssl || SSL_set_fd(ssl.get(), fd) != 1)
    throw std::runtime_error{"cannot set up a TLS connection"};
  SSL_set_connect_state(ssl.get());
  return ssl;
}

} // namespace sluice::bench
