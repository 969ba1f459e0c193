// Adjusts the admission rate of the adaptive queues that this node leads.
#pragma once

#include "platform/rpc/event_port.hpp"
#include "platform/views/read_models.hpp"
#include "services/admission/steering.hpp"

#include <chrono>
#include <functional>
#include <map>

namespace sluice::admission {

/// Each decision goes into the event's log with its reason, so a new leader continues from it. Not thread-safe.
class outflow_watch {
public:
  struct parts {
    rpc::event_port* commands = nullptr;
    std::function<void(event_number, sale_reading&)> read_node; // what the node knows beside the event's board
  };

  explicit outflow_watch(parts p) : parts_{std::move(p)} {}

  /// Call once a second for each event that this node leads.
  void look(std::chrono::steady_clock::time_point now, const views::event_view& event);

  void forget_deleted(const views::read_models& models) {
    models.erase_deleted(steered_);
    models.erase_deleted(checkouts_);
  }

private:
  using clock = std::chrono::steady_clock;

  parts parts_;
  std::map<event_number, clock::time_point> steered_;
  std::map<event_number, checkout_time> checkouts_;
};

} // namespace sluice::admission
