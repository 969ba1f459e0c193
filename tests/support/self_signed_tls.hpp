#pragma once

#include "base/net/client_socket.hpp"
#include "support/temp_folder.hpp"

#include <cstdlib>
#include <memory>
#include <stdexcept>
#include <string>

namespace sluice::test {

inline void append_self_signed(const std::string& file, const std::string& key_file, const std::string& name,
                               int days) {
  auto command = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout " + key_file +
                 " -subj /CN=" + name + " -days " + std::to_string(days) + " 2>/dev/null >>" + file;
  if (std::system(command.c_str()) != 0) // NOLINT(cert-env33-c,concurrency-mt-unsafe)
    throw std::runtime_error{"openssl made no certificate"};
}

inline std::shared_ptr<net::edge_tls> self_signed_tls() {
  temp_folder folder;
  auto certificate = (folder.path() / "certificate.pem").string();
  auto key = (folder.path() / "key.pem").string();
  append_self_signed(certificate, key, "a", 1);
  return std::make_shared<net::edge_tls>(certificate, key);
}

} // namespace sluice::test
