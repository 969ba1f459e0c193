// Tells whether a node's visitors all come through a proxy that it does not trust.
#pragma once

#include "base/core/time/clock_source.hpp"
#include "base/net/request.hpp"

#include <atomic>
#include <map>
#include <mutex>

namespace sluice::abuse {

/// A large share of the requests proves nothing, since a script that is first has all of them. The evidence must be out of a
/// script's reach: the address is not on the internet, and the node has seen hardly any others. Thread-safe.
class proxy_detector {
public:
  static constexpr std::size_t proxies_max = 8;
  static constexpr std::chrono::minutes memory{60};

  /// False while enough addresses are known, so that most requests cost nothing.
  bool needs_addresses(steady_time now) const { return now + memory / 2 >= many_until_.load(); }

  void note(const net::client_address& client, steady_time now);

  /// `client`: the request's address according to the trusted proxies.
  bool is_proxy(const net::client_address& client, const net::request& r, steady_time now) const;

private:
  std::atomic<steady_time> many_until_{steady_time::min()};
  std::mutex lock_;
  std::map<net::client_address, steady_time> seen_;
};

} // namespace sluice::abuse
