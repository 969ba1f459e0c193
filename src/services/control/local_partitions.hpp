// Sends messages to this node's partition actors.
#pragma once

#include "actors/cluster_router.hpp"

#include <utility>

namespace sluice::control {

/// Does nothing if this node has no actor for the partition: it is a bridge, or it is stopping.
template <class Message>
void tell_partition(actors::cluster_router& routes, partition_id partition, Message message) {
  if (auto handle = routes.local().handle_of(partition))
    caf::anon_send(handle, std::move(message));
}

} // namespace sluice::control
