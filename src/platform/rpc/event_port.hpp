// Sends this node's own commands to events, whatever becomes of them: who sends them looks again and repeats what is missing.
#pragma once

#include "actors/router.hpp"
#include "formats/codec/message.hpp"

#include <atomic>
#include <vector>

namespace sluice::rpc {

/// To be made before any request goes through the router. Thread-safe.
class event_port final : public actors::answer_port {
public:
  explicit event_port(actors::router& routes) : routes_{routes}, port_{routes.add_port(*this)} {}

  template <domain::is_for<entity_kind::event> Command>
  void propose(event_number event, const Command& command) {
    partition::proposal p;
    p.to = entity_ref::of_event(event);
    p.from = routes_.origin_of(port_, ++commands_);
    p.body = codec::encode(command);
    std::vector<partition::proposal> batch;
    batch.push_back(std::move(p));
    routes_.propose(routes_.partition_of(event), std::move(batch));
  }

  void take(std::vector<partition::answer_out>, std::vector<partition::refusal_out>) override {}

private:
  actors::router& routes_;
  std::uint8_t port_;
  std::atomic<std::uint64_t> commands_{0};
};

} // namespace sluice::rpc
