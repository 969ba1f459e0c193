// Finds visitors in the queues led by this node who have stopped polling, and has their entries marked as away.
#pragma once

#include "platform/rpc/event_port.hpp"
#include "services/admission/decisions.hpp"
#include "services/admission/front_history.hpp"
#include "services/admission/silence_poll.hpp"

#include <map>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

namespace sluice::admission {

/// The first and the last of the entries whose turn comes within minutes, or would if admission began now.
/// Before a draw, that may be any entrant.
std::optional<std::pair<ticket_number, ticket_number>> due_soon(const views::event_view& event);
/// Those of them who have been silent for too long.
domain::mark_away find_silent(const views::event_view& event, const silences& heard, const heartbeat_exemption& exempt);

/// Asks all nodes when they last saw each visitor, since a visitor may use any of them. It asks only about entries whose
/// turn is near, so the length of the queue does not matter.
class presence_watch {
public:
  presence_watch(rpc::event_port& commands, silence_poll& poll) : commands_{commands}, poll_{poll} {}

  /// Call once a second with the events that this node leads, even if there are none. `others` are the reachable nodes.
  void step(time_point now, const std::vector<std::shared_ptr<views::event_view>>& led,
            const std::vector<node_id>& others);

private:
  rpc::event_port& commands_;
  silence_poll& poll_;
  reconnect_grace grace_;
  reconnect_grace far_back_grace_{heartbeat_exemption::silence_max};
  std::map<event_number, front_history> fronts_;
};

} // namespace sluice::admission
