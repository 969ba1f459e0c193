// Sends a synthetic crowd through a hidden copy of an event, in another partition: real log, real disks, real machines, and
// payments that reach no provider.
#pragma once

#include "actors/node_pools.hpp"
#include "platform/rpc/on_text.hpp"
#include "platform/rpc/rpc_channel.hpp"
#include "platform/rpc/sale_request.hpp"
#include "platform/views/read_models.hpp"

namespace sluice::actors {
class router;
} // namespace sluice::actors

namespace sluice::rpc {
class command_port;
} // namespace sluice::rpc

namespace sluice::audit {

/// Thread-safe. One at a time.
class rehearsal {
public:
  struct parts {
    actors::node_pools* pools = nullptr;
    const views::read_models* models = nullptr;
    rpc::command_port* commands = nullptr;
    rpc::rpc_channel* asked = nullptr;
    actors::router* routes = nullptr;
  };

  explicit rehearsal(parts p) : parts_{p} {}

  void stop();

  /// Once a second: removes copies that a node left behind.
  void look();
  void answer(const rpc::sale_request& asked, const rpc::on_text& done);

private:
  result<std::string> run(const rpc::sale_request& asked);
  event_number number_beside(event_number event) const;
  void remove(event_number copy) const;

  parts parts_;
  std::atomic<bool> stopping_{false};
  std::atomic<bool> running_{false};
  actors::task_queue queue_{parts_.pools->requests};
};

} // namespace sluice::audit
