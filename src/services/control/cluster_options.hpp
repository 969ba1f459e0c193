// The settings that decide which cluster a node belongs to, and how it reaches its peers.
#pragma once

#include "cluster/link/links.hpp"

#include <cstdint>
#include <filesystem>
#include <string>

namespace sluice::control {

struct cluster_options {
  std::filesystem::path data = "var";
  std::uint32_t partitions = 16;           // fixed when the cluster is founded
  bool is_test = false;                    // likewise; see identity::is_test
  std::string name = "node-1";             // in the cluster; must match the node's certificate
  bool bridge = false;                     // holds no replica, only serves HTTP
  std::string peer_listen = "127.0.0.1:0"; // for the other nodes; port 0: any free one, reused after a restart
  std::string peer_address;                // where the other nodes reach this one; empty: peer_listen
  std::string join; // peer address of any node of the cluster; for a member, one more address to try
  std::string join_token;
  std::string authority_fingerprint; // from the join token, if the node is to get its certificate from the cluster
  std::string zone;
  bool postpones_activation = false; // of a new feature level
  link::tls_files cluster_tls;
  bool insecure_peers = false; // allows other machines to connect as nodes without TLS
};

} // namespace sluice::control
