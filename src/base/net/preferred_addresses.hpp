// The client addresses whose TLS handshakes go first. Before the handshake, the address is all that a node knows of a client.
#pragma once

#include "base/core/hash/hash.hpp"
#include "base/net/client_address.hpp"

#include <atomic>
#include <chrono>
#include <cstdint>
#include <vector>

namespace sluice::net {

/// A table of fixed size, in which an address may displace another. Thread-safe and lock-free; reads no clock.
class preferred_addresses {
public:
  using time_point = std::chrono::steady_clock::time_point;

  /// Longer than a buyer takes between two requests.
  static constexpr std::chrono::minutes lifetime{10};

  void add(const client_address& address, time_point now) {
    auto hash = hash_of_address(address);
    slots_[hash % slots_.size()].store((hash & tag_bits) | second_of(now + lifetime), std::memory_order_relaxed);
  }

  bool has(const client_address& address, time_point now) const {
    auto hash = hash_of_address(address);
    auto slot = slots_[hash % slots_.size()].load(std::memory_order_relaxed);
    return (slot & tag_bits) == (hash & tag_bits) && second_of(now) < (slot & ~tag_bits);
  }

private:
  static constexpr std::uint64_t tag_bits = 0xFFFF'FFFF'0000'0000; // of a slot; the others hold the second of its end

  static std::uint64_t hash_of_address(const client_address& address) {
    return hash_of({reinterpret_cast<const char*>(address.bytes.data()), address.bytes.size()});
  }

  static std::uint32_t second_of(time_point t) {
    return static_cast<std::uint32_t>(t.time_since_epoch() / std::chrono::seconds{1});
  }

  std::vector<std::atomic<std::uint64_t>> slots_ = std::vector<std::atomic<std::uint64_t>>(65'536);
};

} // namespace sluice::net
