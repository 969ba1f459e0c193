// Decides when this node sends its status to its peers.
#pragma once

#include "services/control/policy/actions.hpp"
#include "services/control/policy/observation.hpp"

#include <optional>
#include <vector>

namespace sluice::control {

class heartbeat {
public:
  static constexpr milliseconds interval{500};

  /// Sends the status every `interval`, and at once when this node's health changes or it takes over a partition:
  /// until the peers hear of that, they show the partition without a leader.
  void step(const observation& seen, actions& out);

  /// A peer that has just connected has no status of this node, so the next step sends it.
  void on_peer_connected() { sent_at_.reset(); }

private:
  std::optional<host_time> sent_at_;
  std::vector<bool> leading_; // by partition, as of the last step
  node_health health_;        // as of the last step
};

} // namespace sluice::control
