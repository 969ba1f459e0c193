// Tells the threads that publish a reservation whether an I/O thread may have a listener for it, so that they wake no other.
#pragma once

#include "base/core/hash/hash.hpp"

#include <atomic>
#include <cstdint>
#include <string_view>
#include <vector>

namespace sluice::http {

/// Counts listeners by the hash of their user: it may report one that does not exist, but misses none. Lock-free.
class listener_filter {
public:
  explicit listener_filter(std::size_t slots) : counts_(slots) {}

  void add(std::string_view user) { ++counts_[slot_of(user)]; }

  void remove(std::string_view user) { --counts_[slot_of(user)]; }

  bool may_have(std::string_view user) const { return counts_[slot_of(user)] != 0; }

private:
  std::size_t slot_of(std::string_view user) const { return mix(hash_of(user)) % counts_.size(); }

  std::vector<std::atomic<std::uint32_t>> counts_;
};

} // namespace sluice::http
