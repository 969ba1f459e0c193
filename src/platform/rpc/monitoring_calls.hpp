// The call between nodes behind rpc::log_levels.
#pragma once

#include "platform/rpc/calls.hpp"
#include "sluice/peer.pb.h"

namespace sluice::rpc::calls {

/// To any node: change the log level, if the body names one. The answer is the node's level as a JSON object.
struct log_level {
  using answer = document;
  static constexpr std::string_view name = "log-level";
  static constexpr std::chrono::milliseconds timeout = 2s;
  proto::LogLevel body;
};

} // namespace sluice::rpc::calls
