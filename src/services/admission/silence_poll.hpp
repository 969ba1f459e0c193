// Asks all nodes when they last heard of a range of tickets.
#pragma once

#include "platform/rpc/rpc_channel.hpp"
#include "platform/views/read_models.hpp"

#include <functional>
#include <vector>

namespace sluice::admission {

/// For each ticket of a range, the shortest silence that any node knows of.
struct silences {
  ticket_number first;
  ticket_number last;
  std::string codes; // see views::silence

  std::uint32_t seconds_of(ticket_number t) const {
    return views::silence::seconds(static_cast<unsigned char>(codes[t.value - first.value]));
  }
};

/// Thread-safe.
class silence_poll {
public:
  static constexpr std::uint32_t tickets_max = 100'000; // in one range

  /// Also answers the other nodes' polls.
  silence_poll(views::read_models& models, rpc::rpc_channel& calls);

  /// Calls `done` on any thread, and only if this node and all `others` have answered.
  void ask(event_number event, ticket_number first, ticket_number last, std::vector<node_id> others,
           std::function<void(const silences&)> done);

private:
  rpc::rpc_channel& calls_;
};

} // namespace sluice::admission
