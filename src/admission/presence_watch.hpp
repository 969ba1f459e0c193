// Finds out who waits in the lines led by this node and has fallen silent, and has their tickets marked as away.
#pragma once

#include "rpc/event_port.hpp"
#include "rpc/questions.hpp"
#include "views/read_models.hpp"

#include <chrono>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

namespace sluice::node {

/// Asks all nodes whom they heard of, since people may speak through any of them, and only about tickets whose turn is near:
/// a million people waiting cost nothing. Looks from the node's watch thread.
class presence_watch {
public:
  struct parts {
    http::read_models* models = nullptr;
    event_port* commands = nullptr;
    questions* asked = nullptr;
    node_id self;
    std::function<std::vector<node_id>()> reachable_others;
  };

  /// Answers other nodes' questions from now on.
  explicit presence_watch(parts p);

  /// Both once a second: which nodes can be asked, and then each line that this node leads.
  void note_nodes();
  void look(const std::shared_ptr<http::event_view>& event);

private:
  using clock = std::chrono::steady_clock;
  using span = std::pair<ticket_number, ticket_number>; // first and last

  struct round;

  /// The tickets whose turn comes within minutes.
  static std::optional<span> due_soon(const http::event_view& event);
  void begin(const std::shared_ptr<http::event_view>& event, const span& due);
  void end(const round& r);
  bool is_anybody_lost() const;

  parts parts_;
  std::map<node_id, clock::time_point> last_seen_; // watch thread only
};

} // namespace sluice::node
