// A count for each address, with the sums of networks, in about eight bytes per address.
#pragma once

#include "domain/model/queue/client_id.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <vector>

namespace sluice::domain {

/// Sorted words of network, host and count, in buckets by the network's first bits, which are a hash.
class client_counts {
public:
  void add(const client_id& address);
  /// The address must have been added.
  void remove(const client_id& address);

  /// Of an address or a network. It stops counting at `most`.
  std::uint64_t count(const client_id& client, std::uint64_t most) const;

  /// The network's address with the highest count; the network itself if it has none.
  client_id largest_address(std::uint32_t network) const;

  /// In ascending order.
  void each_network(const std::function<void(std::uint32_t network, std::uint64_t count)>& visit) const;

  /// On the heap.
  std::size_t bytes() const;

private:
  std::map<std::uint32_t, std::vector<std::uint64_t>> buckets_; // none is empty
};

} // namespace sluice::domain
