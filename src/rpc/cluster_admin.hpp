// Results of an operator's actions on the cluster. Each callback is called once, from any thread.
#pragma once

#include "core/ids.hpp"

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

namespace sluice::rpc {

/// `error` is a message for the operator, and empty on success.
using on_done = std::function<void(std::string error)>;

enum class move_state : std::uint8_t { impossible, begun, under_way, done };
using on_moved = std::function<void(move_state, std::string error)>;

struct event_place {
  partition_id partition;
  std::string leader;                    // name of the node that leads the partition
  std::optional<partition_id> moving_to; // set during a move, while the event is paused
};

} // namespace sluice::rpc
