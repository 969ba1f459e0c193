#include "services/control/policy/peer_address.hpp"

#include "base/core/text/host_port.hpp"

namespace sluice::control {

namespace {

constexpr const char* address_fix =
    "set --peer-address to the host and port at which the other nodes reach it, such as 10.0.0.11:7080";

bool is_unspecified_host(const std::string& host) {
  return host.find_first_not_of("0.:") == std::string::npos || host == "::ffff:0.0.0.0";
}

bool is_on_loopback(std::string_view address) {
  auto at = host_port_from(address);
  return at && (at->host.starts_with("127.") || at->host == "::1" || at->host == "localhost");
}

} // namespace

std::string why_undialable(std::string_view address) {
  auto at = host_port_from(address);
  if (!at)
    return "it is not of the form host:port";
  if (is_unspecified_host(at->host))
    return at->host + " stands for every interface of a machine, and names no machine";
  if (at->port == 0)
    return "0 is not a port";
  return {};
}

address_decision decide_address(const address_situation& situation) {
  using outcome = address_decision::action;
  auto why = why_undialable(situation.address);
  if (why.empty())
    return {};
  bool has_changed = situation.previous && *situation.previous != situation.address;
  bool is_refused = situation.is_new ? situation.joins || situation.is_explicit : situation.has_peers && has_changed;
  return {is_refused ? outcome::refuse : outcome::warn,
          "other nodes cannot reach this node at '" + situation.address + "' (from " +
              (situation.is_explicit ? "--peer-address" : "--peer-listen") + "): " + why + "; " + address_fix};
}

std::string why_not_admit(std::string_view joining_address, const std::string& member_name,
                          std::string_view member_address) {
  if (auto why = why_undialable(joining_address); !why.empty())
    return "other nodes cannot reach the joining node at its peer address: " + why + "; " + address_fix;
  auto why = why_undialable(member_address);
  auto at = host_port_from(member_address);
  // On the member's own machine, an unspecified address does reach it.
  if (why.empty() || (at && is_unspecified_host(at->host) && is_on_loopback(joining_address)))
    return {};
  return "the joining node could not reach node '" + member_name + "' at '" + std::string{member_address} +
         "': " + why + "; on '" + member_name + "', " + address_fix + ", restart it, and join again";
}

} // namespace sluice::control
