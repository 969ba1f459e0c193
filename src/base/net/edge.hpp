// What the I/O threads share: settings, flags and counters.
#pragma once

#include "base/net/buffer_budget.hpp"
#include "base/net/client_socket.hpp"
#include "base/net/limits.hpp"
#include "base/net/preferred_addresses.hpp"

#include <algorithm>
#include <array>
#include <atomic>
#include <cstdint>
#include <memory>
#include <mutex>
#include <string>
#include <unordered_map>
#include <vector>

namespace sluice::net {

/// When something last happened. Thread-safe.
class last_occurrence {
public:
  using time_point = std::chrono::steady_clock::time_point;

  void note(time_point now) { at_ = now; }

  bool is_after(time_point since) const { return at_.load() > since; }

private:
  std::atomic<time_point> at_{time_point::min()};
};

/// Metrics of the HTTP edge, updated by all threads.
struct edge_figures {
  std::atomic<std::uint64_t> connections{0};
  std::atomic<std::uint64_t> connections_total{0};
  std::atomic<std::uint64_t> connections_refused{0};
  std::atomic<std::uint64_t> spare{0}; // connections beyond the limit, which may only ask how the node is
  std::atomic<std::uint64_t> accept_errors{0};
  std::atomic<std::uint64_t> streams{0};
  std::array<std::atomic<std::uint64_t>, 6> answers{}; // by first digit of the status
  last_occurrence limit_reached;                       // a connection arrived at `connections_max`
  last_occurrence out_of_descriptors;                  // accepting one failed for lack of a file descriptor
  last_occurrence handshake_dropped;                   // a client waited in vain for its TLS handshake
};

/// Counts the connections of each client address. Thread-safe.
class address_counts {
public:
  /// Counts one more connection. False: the address has `most` already.
  bool enter(const std::string& address, std::size_t most);
  void leave(const std::string& address);

private:
  std::mutex lock_;
  std::unordered_map<std::string, std::size_t> counts_;
};

struct edge {
  server_limits limits;
  std::shared_ptr<edge_tls> tls;            // null: plain HTTP; set by `use_tls`
  std::atomic<bool> crowded{false};         // this node's memory is nearly full: refuse new joins
  std::atomic<bool> disk_full{false};       // its disk, likewise
  std::atomic<bool> is_machine_busy{false}; // little CPU time is left
  std::atomic<bool> is_cut_off{false};      // it does not hear leaders that other nodes may hear
  // By partition: memory or disk of a node with a replica is nearly full. Sized before the first request.
  std::vector<std::atomic<bool>> crowded_partitions;
  bool insecure_admin = false; // accept admin keys over plain HTTP from other machines
  edge_figures figures;
  address_counts addresses;
  buffer_budget buffers;
  std::unique_ptr<preferred_addresses> preferred; // only with TLS

  void use_tls(std::shared_ptr<edge_tls> certificate) {
    tls = std::move(certificate);
    preferred = std::make_unique<preferred_addresses>();
  }

  /// An estimate of what all clients' connections use, in bytes.
  std::uint64_t connection_memory() const {
    std::uint64_t each = tls ? 24 << 10 : 6 << 10;
    return buffers.used() + (figures.connections + figures.streams) * each;
  }

  /// It lacks the CPU time to keep up with the cluster.
  bool is_starved() const { return is_cut_off && is_machine_busy; }

  /// The next TLS handshakes of this client go before those of the crowd.
  void prefer(const client_address& peer, std::chrono::steady_clock::time_point now) {
    if (preferred)
      preferred->add(peer, now);
  }

  bool prefers(const client_address& peer, std::chrono::steady_clock::time_point now) const {
    return preferred && preferred->has(peer, now);
  }

  /// Not a proxy that is believed, through which many people come.
  bool counts_as_client(const client_address& peer) const {
    auto has = [&](const auto& range) { return range.has(peer); };
    return std::none_of(limits.trusted_proxies.begin(), limits.trusted_proxies.end(), has);
  }

  /// Whether the number of connections from there is limited.
  bool counts(const client_address& peer) const { return !peer.is_loopback() && counts_as_client(peer); }
};

} // namespace sluice::net
