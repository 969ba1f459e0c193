// Tells events whose visits go on, since this node let them pass the gate of the site behind it.
#pragma once

#include "rpc/event_port.hpp"
#include "views/read_models.hpp"

#include <chrono>
#include <map>

namespace sluice::node {

/// Looks from the node's watch thread.
class visit_watch {
public:
  explicit visit_watch(event_port& commands) : commands_{commands} {}

  /// Once a second for every event, whoever leads it.
  void look(http::event_view& event);

private:
  using clock = std::chrono::steady_clock;

  event_port& commands_;
  std::map<event_number, clock::time_point> told_;
};

} // namespace sluice::node
