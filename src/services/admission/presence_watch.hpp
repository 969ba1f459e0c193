// Finds visitors in the queues led by this node who have stopped polling, and has their entries marked as away.
#pragma once

#include "platform/rpc/event_port.hpp"
#include "platform/rpc/rpc_channel.hpp"
#include "platform/views/read_models.hpp"

#include <memory>
#include <optional>
#include <utility>
#include <vector>

namespace sluice::admission {

/// Asks all nodes when they last saw each visitor, since a visitor may use any of them. It asks only about entries whose
/// turn is near, so the length of the queue does not matter.
class presence_watch {
public:
  struct parts {
    views::read_models* models = nullptr;
    rpc::event_port* commands = nullptr;
    rpc::rpc_channel* asked = nullptr;
  };

  /// Answers the call `heard`.
  explicit presence_watch(parts p);

  /// Call once a second for each event that this node leads. `others` are the reachable nodes.
  void look(const std::shared_ptr<views::event_view>& event, const std::vector<node_id>& others);

private:
  using span = std::pair<ticket_number, ticket_number>; // first and last

  struct round;

  /// The entries whose turn comes within minutes.
  static std::optional<span> due_soon(const views::event_view& event);
  void begin(const std::shared_ptr<views::event_view>& event, const span& due, std::vector<node_id> nodes);
  void end(const round& r);

  parts parts_;
};

} // namespace sluice::admission
