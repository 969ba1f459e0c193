// Renews or ends the visits whose requests this node has let through the gate.
#pragma once

#include "platform/rpc/event_port.hpp"
#include "platform/views/read_models.hpp"

#include <chrono>
#include <map>
#include <vector>

namespace sluice::admission {

/// Not thread-safe.
class visit_watch {
public:
  explicit visit_watch(rpc::event_port& commands) : commands_{commands} {}

  /// Call once a second for every event, whichever node leads it.
  void look(std::chrono::steady_clock::time_point now, views::event_view& event);

  void forget_deleted(const views::read_models& models) { models.erase_deleted(told_); }

private:
  using clock = std::chrono::steady_clock;

  template <class Command>
  void report(event_number event, const std::vector<ticket_number>& tickets);

  rpc::event_port& commands_;
  std::map<event_number, clock::time_point> told_;
};

} // namespace sluice::admission
