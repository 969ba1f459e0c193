// The port on which other nodes reach this one, and the connections to them.
#pragma once

#include "base/storage/log_store.hpp"
#include "cluster/link/links.hpp"
#include "services/control/address_exchange.hpp"
#include "services/control/cluster_options.hpp"
#include "services/control/identity.hpp"
#include "services/control/twin.hpp"

#include <atomic>
#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace sluice::control {

/// Thread-safe after `start`. The port is bound before the peer transport exists, because a node needs its address to
/// join a cluster. This class therefore listens to the links itself and forwards to the transport.
class peer_network final : private link::listener {
public:
  /// Binds the port, but contacts nobody yet. Throws start_failure, also for an address that no other node could dial.
  peer_network(const cluster_options& settings, storage::log_store& store);

  /// Where other nodes reach this one, as host:port.
  const std::string& address() const { return address_; }

  /// Asks at this node's previous address whether another process runs as this node, on a copy of its data folder.
  /// Throws start_failure if so, or if `folder` is an outdated copy.
  void check_for_duplicate(const identity& who, home_folder& folder);

  /// Connects to `who.peers` and accepts connections. `on_connected` is called whenever a connection to a peer opens.
  void start(const identity& who, link::listener& transport, std::function<void()> on_connected);

  // ---- after `start`; see address_exchange ----

  void set_peers(const std::vector<link::peer>& members) { addresses_->set_members(members); }

  void learn_addresses(node_id from, const std::string& addresses) { addresses_->receive(from, addresses); }

  void tick() { addresses_->tick(); }

  /// The peers that are not connected in both directions, each with an `error`.
  std::vector<link::peer_state> awaited_peers() const;

  link::links& links() const { return *links_; }

  /// Whether a peer has said, now or before a restart, that the cluster removed this node.
  bool is_removed() const { return is_removed_; }

  void mark_removed() { is_removed_ = true; }

private:
  void bind();
  void check_address(bool is_new) const;

  void received(node_id from, std::uint64_t incarnation, const std::string& envelope) override;
  void opened(node_id to) override;
  void renewed(node_id from) override;
  void lost(node_id peer) override;
  void turned_away(link::unwelcome why) override;
  void addresses_received(node_id from, const std::string& addresses) override;
  void asked_to_join(const link::join_request& request, on_joined done) override;

  cluster_options settings_;
  storage::log_store& store_;
  std::string address_;
  std::atomic<link::listener*> transport_{nullptr};
  std::unique_ptr<address_exchange> addresses_;
  std::function<void()> on_connected_;
  std::atomic<bool> is_removed_{false};
  std::optional<std::chrono::steady_clock::time_point> duplicate_since_; // links' thread only
  std::unique_ptr<link::links> links_;                                   // last: its thread uses the members above
};

} // namespace sluice::control
