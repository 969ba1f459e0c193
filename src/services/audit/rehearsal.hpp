// Sends a synthetic crowd through a hidden copy of an event, in another partition: real log, real disks, real machines, and
// payments that reach no provider.
#pragma once

#include "actors/worker.hpp"
#include "platform/rpc/command_port.hpp"
#include "platform/rpc/on_text.hpp"
#include "platform/rpc/questions.hpp"
#include "platform/rpc/sale_request.hpp"
#include "platform/views/read_models.hpp"

namespace sluice::node {

/// Thread-safe. One at a time.
class rehearsal {
public:
  struct parts {
    const http::read_models* models = nullptr;
    command_port* commands = nullptr;
    questions* asked = nullptr;
    actors::router* routes = nullptr;
  };

  explicit rehearsal(parts p) : parts_{p} {}

  void stop();

  /// Once a second: removes copies that a node left behind.
  void look();
  void answer(const http::sale_request& asked, const rpc::on_text& done);

private:
  result<std::string> run(const http::sale_request& asked);
  event_number number_beside(event_number event) const;
  void remove(event_number copy) const;

  parts parts_;
  std::atomic<bool> stopping_{false};
  std::atomic<bool> running_{false};
  actors::worker worker_{"rehearsal"};
};

} // namespace sluice::node
