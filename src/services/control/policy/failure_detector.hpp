// Decides that a member is dead, so that the placer rebuilds its replicas elsewhere, and that it has returned.
#pragma once

#include "services/control/policy/actions.hpp"
#include "services/control/policy/observation.hpp"

#include <map>

namespace sluice::control {

/// Every node keeps the times, so that a new leader of the catalogue need not start again. Only that leader proposes.
class failure_detector {
public:
  static constexpr milliseconds returned_after{5'000};

  /// A member is dead once no node has been connected to it for the catalogue's repair time. That time starts again with
  /// this process. It pauses while this node hears of no majority of the members: the fault may then be on its own side.
  void step(const observation& seen, actions& out);

private:
  struct sighting {
    bool is_running = false;
    host_time::duration lasted{};
  };

  std::map<node_id, sighting> members_;
  host_time stepped_at_{};
};

} // namespace sluice::control
