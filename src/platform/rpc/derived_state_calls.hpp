// The calls between nodes behind rpc::derived_state. They have no arguments, and callers ignore their outcome.
#pragma once

#include "platform/rpc/calls.hpp"

namespace sluice::rpc::calls {

/// To a leader. It publishes an entry before it acknowledges it, and this answer follows on the same connection.
struct round_trip {
  using answer = accepted;
  static constexpr std::string_view name = "round-trip";
  static constexpr std::chrono::milliseconds timeout{500};
  std::string body;
};

/// To any node: answer after `derived_state::catch_up`.
struct catch_up {
  using answer = accepted;
  static constexpr std::string_view name = "catch-up";
  static constexpr std::chrono::milliseconds timeout{750};
  std::string body;
};

} // namespace sluice::rpc::calls
