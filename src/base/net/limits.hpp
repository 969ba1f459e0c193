// Every limit of the HTTP edge, with its default.
#pragma once

#include "base/net/client_address.hpp"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <vector>

namespace sluice::net {

struct server_limits {
  std::size_t target_bytes_max = 8 * 1024;         // beyond: 414
  std::size_t header_line_bytes_max = 8 * 1024;    // beyond: 431
  std::size_t header_bytes_max = 32 * 1024;        // request line and all fields; beyond: 431
  std::size_t header_fields_max = 100;             // beyond: 431
  std::size_t body_bytes_max = 64 * 1024;          // for most routes; beyond: 413 before the body is read
  std::size_t file_bytes_max = 48 * 1024 * 1024;   // for event files, sent with a key that allows it
  std::size_t files_max = 4;                       // event files beyond body_bytes_max at a time; beyond: 503
  std::size_t connections_max = 0;                 // 0: the node sets it to the file descriptor limit less a reserve
  std::size_t connections_per_address_max = 0;     // loopback is exempt; 0: see below
  std::vector<address_range> trusted_proxies;      // whose X-Forwarded-For is believed
  std::size_t in_flight_max = 20'000;              // requests waiting for a partition; beyond: 503
  std::size_t streams_max = 0;                     // beyond: 503; 0: see below
  std::chrono::milliseconds header_timeout{5'000}; // from the first byte of a request to its last header byte
  std::chrono::milliseconds body_timeout{10'000};
  std::chrono::milliseconds write_timeout{10'000};
  std::chrono::milliseconds idle_timeout{75'000};  // between requests
  std::chrono::milliseconds answer_timeout{5'000}; // for a partition's answer, retries included
  std::chrono::milliseconds wait_max{30'000};      // for long polls and `Prefer: wait`

  /// By default, a whole campus can come from one address, but no address can take all connections of a large node.
  std::size_t connections_per_address_allowed() const {
    return connections_per_address_max != 0 ? connections_per_address_max
                                            : std::max<std::size_t>(4'096, connections_max / 4);
  }

  /// By default, a large node keeps a tenth of its connections for requests.
  std::size_t streams_allowed() const {
    return streams_max != 0 ? streams_max : std::max<std::size_t>(50'000, connections_max - connections_max / 10);
  }
};

} // namespace sluice::net
