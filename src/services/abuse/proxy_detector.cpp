#include "services/abuse/proxy_detector.hpp"

namespace sluice::abuse {

void proxy_detector::note(const net::client_address& client) {
  std::lock_guard lock{lock_};
  if (!has_seen_many_)
    seen_.insert(client.network(32, 64));
  has_seen_many_ = seen_.size() > proxies_max;
}

bool proxy_detector::is_proxy(const net::client_address& client, const net::client_address& peer,
                              std::string_view forwarded_for, std::span<const net::address_range> trusted) const {
  if (has_seen_many_)
    return false;
  const net::address_range everybody[] = {{{}, 0}};
  bool forwards = net::real_client(peer, forwarded_for, everybody) != client;
  if (net::is_public(client)) // anybody can send the header, so it counts only where no proxy was configured
    return forwards && trusted.empty();
  return forwards || (client == peer && !client.is_loopback());
}

} // namespace sluice::abuse
