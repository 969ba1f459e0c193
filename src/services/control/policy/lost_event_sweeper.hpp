// After a recovery from one survivor or a restore, the catalogue may list events whose data is gone. The founder removes
// them from the list, because a node is not ready until it has loaded every listed event.
#pragma once

#include "services/control/policy/actions.hpp"
#include "services/control/policy/event_mover.hpp"
#include "services/control/policy/observation.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>

namespace sluice::control {

class lost_event_sweeper {
public:
  static constexpr std::size_t pending_max = 64;

  /// `epoch`: the bootstrap whose events have to be checked; empty: there is nothing to do.
  explicit lost_event_sweeper(std::optional<std::uint32_t> epoch) : epoch_{epoch} {}

  /// Locates the listed events, until each has been found in a partition or has left the list.
  void step(const observation& seen, actions& out);

  void on_located(const listed_event& event, const event_location& where, actions& out);

  /// The catalogue does not answer a removal. After the timeout, the event is located again if it is still listed.
  void on_removal_timeout(event_number event) { pending_.erase(event); }

private:
  std::optional<std::uint32_t> epoch_;
  std::set<partition_id> settled_;
  std::set<event_number> pending_; // being located or removed
  std::set<event_number> found_;
};

} // namespace sluice::control
