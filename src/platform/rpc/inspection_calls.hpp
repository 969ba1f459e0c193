// The calls between nodes behind rpc::inspection.
#pragma once

#include "platform/rpc/calls.hpp"
#include "sluice/log_entry.pb.h"

namespace sluice::rpc::calls {

/// To the leader of the entity's partition: its state as JSON. Fails if the entity is not active.
struct entity {
  using answer = document;
  static constexpr std::string_view name = "entity";
  static constexpr auto timeout = default_timeout;
  proto::EntityRef body;
};

/// To any node: its abuse statistics as JSON (see edge_report), with up to `most` clients.
struct edge {
  using answer = document;
  static constexpr std::string_view name = "edge";
  static constexpr auto timeout = default_timeout;
  std::uint32_t most = 0;

  static void fields(auto& m, auto& f) { f(1, m.most); }
};

} // namespace sluice::rpc::calls
