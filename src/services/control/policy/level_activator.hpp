// Raises the cluster's feature level once all nodes can follow.
#pragma once

#include "services/control/policy/actions.hpp"
#include "services/control/policy/observation.hpp"

#include <optional>

namespace sluice::control {

/// Every node proposes, since the catalogue's leader may run the last release.
class level_activator {
public:
  static constexpr milliseconds retry_after{1'000};
  static constexpr milliseconds absence_max{10'000}; // for how long old data waits for a node that is not running

  /// Activates the highest level that every node wants, once all of them serve. `oldest_served_level` cannot wait for
  /// that, since no node serves below it.
  void step(const observation& seen, actions& out);

private:
  std::uint32_t active_ = 0;
  std::optional<host_time> proposed_at_;         // since that became active
  std::optional<host_time> old_version_seen_at_; // or the first step
};

} // namespace sluice::control
