#pragma once

#include "base/net/client_socket.hpp"
#include "support/temp_folder.hpp"

#include <cstdlib>
#include <memory>
#include <stdexcept>

namespace sluice::test {

inline std::shared_ptr<net::edge_tls> self_signed_tls() {
  temp_folder folder;
  auto pem = (folder.path() / "both.pem").string();
  auto command = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=a -keyout " + pem +
                 " -out " + pem + " 2>/dev/null";
  if (std::system(command.c_str()) != 0) // NOLINT(cert-env33-c,concurrency-mt-unsafe)
    throw std::runtime_error{"openssl made no certificate"};
  return std::make_shared<net::edge_tls>(pem, pem);
}

} // namespace sluice::test
