// Gives this node's wait estimates what they could not measure: the visits of earlier sales, and those that the node missed.
#pragma once

#include "platform/rpc/rpc_channel.hpp"
#include "platform/views/read_models.hpp"

#include <chrono>
#include <map>
#include <memory>

namespace sluice::admission {

/// Asks the event's leader. Not thread-safe.
class estimate_watch {
public:
  explicit estimate_watch(rpc::rpc_channel& calls) : calls_{calls} {}

  /// Call once a second for every event, whichever node leads it.
  void look(std::chrono::steady_clock::time_point now, const std::shared_ptr<views::event_view>& event);

private:
  void ask_usual_visit(const std::shared_ptr<views::event_view>& event);
  void ask_history(const std::shared_ptr<views::event_view>& event);

  rpc::rpc_channel& calls_;
  std::map<event_number, steady_time> asked_usual_visit_;
  std::map<event_number, steady_time> asked_history_;
};

} // namespace sluice::admission
