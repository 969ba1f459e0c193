// Tells whether a node's visitors all come through a proxy that it does not trust.
#pragma once

#include "base/net/client_address.hpp"

#include <atomic>
#include <mutex>
#include <set>
#include <span>
#include <string_view>

namespace sluice::abuse {

/// A large share of the requests proves nothing, since a script that is first has all of them. The evidence must be something
/// that a script cannot arrange: that the node has never seen more than a few addresses. Thread-safe.
class proxy_detector {
public:
  static constexpr std::size_t proxies_max = 8;

  bool has_seen_many() const { return has_seen_many_; }

  void note(const net::client_address& client);

  /// `client`: the request's address according to the `trusted` proxies.
  bool is_proxy(const net::client_address& client, const net::client_address& peer, std::string_view forwarded_for,
                std::span<const net::address_range> trusted) const;

private:
  std::atomic<bool> has_seen_many_{false};
  std::mutex lock_;
  std::set<net::client_address> seen_;
};

} // namespace sluice::abuse
