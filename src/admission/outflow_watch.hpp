// Steers the lines that this node leads and whose events ask for it.
#pragma once

#include "admission/steering.hpp"
#include "rpc/event_port.hpp"
#include "views/read_models.hpp"

#include <chrono>
#include <functional>
#include <map>

namespace sluice::node {

/// What it decides is logged with its reason, so a new leader goes on from there. Looks from the node's watch thread.
class outflow_watch {
public:
  struct parts {
    event_port* commands = nullptr;
    std::function<void(event_number, sale_reading&)> read_node; // what the node knows beside the event's board
  };

  explicit outflow_watch(parts p) : parts_{std::move(p)} {}

  /// For each line that this node leads.
  void look(const http::event_view& event);

private:
  using clock = std::chrono::steady_clock;

  parts parts_;
  std::map<event_number, clock::time_point> steered_;
  std::map<event_number, checkout_time> checkouts_;
};

} // namespace sluice::node
