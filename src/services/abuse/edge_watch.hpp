// Nodes tell each other how much of their limits busy clients have used, and what they did at their edges.
#pragma once

#include "platform/rpc/rpc_channel.hpp"
#include "platform/views/read_models.hpp"
#include "services/abuse/edge_audit.hpp"
#include "services/abuse/state.hpp"

#include <chrono>
#include <functional>
#include <vector>

namespace sluice::abuse {

class edge_watch {
public:
  struct parts {
    rpc::rpc_channel* asked = nullptr;
    const views::read_models* models = nullptr;
    std::string name;                    // of this node
    std::function<abuse::state*()> edge; // null until this node serves
    std::function<std::vector<node_id>()> reachable_others;
    node_id self{};
    std::function<void(const domain::note_deed&)> note; // into the audit
  };

  /// Before any question is asked.
  explicit edge_watch(parts p);

  /// Called by a background job, four times a second.
  void tick();

  /// Calls `done` once every node has answered, or had the time to.
  void reports(std::size_t most, std::function<void(std::vector<std::string>)> done);

private:
  using clock = std::chrono::steady_clock;

  void audit(const abuse::state& state);

  parts parts_;
  clock::time_point audited_{};
  edge_audit audit_;
};

} // namespace sluice::abuse
