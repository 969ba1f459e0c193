// Tells this node's wait estimates how long visits have lasted before, until they have measured enough of their own.
#pragma once

#include "platform/rpc/rpc_channel.hpp"
#include "platform/views/read_models.hpp"

#include <chrono>
#include <map>
#include <memory>

namespace sluice::admission {

/// Asks the event's forecast, which knows earlier sales and all visits of this one. Not thread-safe.
class usual_visit_watch {
public:
  explicit usual_visit_watch(rpc::rpc_channel& calls) : calls_{calls} {}

  /// Call once a second for every event, whichever node leads it.
  void look(std::chrono::steady_clock::time_point now, const std::shared_ptr<views::event_view>& event);

private:
  rpc::rpc_channel& calls_;
  std::map<event_number, std::chrono::steady_clock::time_point> asked_;
};

} // namespace sluice::admission
