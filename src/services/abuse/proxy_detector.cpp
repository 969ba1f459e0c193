#include "services/abuse/proxy_detector.hpp"

#include "base/core/text/web_address.hpp"

namespace sluice::abuse {

namespace {

/// Whether a request from this machine was made for another host, as those of a proxy without X-Forwarded-For are.
bool is_for_other_host(const net::request& r) {
  auto target = web_address::from("http://" + r.host);
  auto address = target ? net::client_address::from(target->at.host) : std::nullopt;
  bool is_local = !target || target->at.host == "localhost" || (address && address->is_loopback());
  return !is_local || r.version < 11 || !(r.origin.empty() || r.origin.ends_with("//" + r.host));
}

} // namespace

void proxy_detector::note(const net::client_address& client, steady_time now) {
  std::lock_guard lock{lock_};
  std::erase_if(seen_, [now](const auto& last) { return last.second + memory <= now; });
  seen_[client.network(32, 64)] = now;
  if (seen_.size() <= proxies_max)
    return;
  seen_.clear();
  many_until_ = now + memory;
}

bool proxy_detector::is_proxy(const net::client_address& client, const net::request& r, steady_time now) const {
  if (now < many_until_.load() || net::is_public(client))
    return false;
  const net::address_range everybody[] = {{{}, 0}};
  if (net::real_client(r.peer, r.forwarded_for, everybody) != client)
    return true;
  return client == r.peer && (!client.is_loopback() || is_for_other_host(r));
}

} // namespace sluice::abuse
