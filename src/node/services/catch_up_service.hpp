// Brings what nodes derive from publications up to date with acknowledged writes.
#pragma once

#include "platform/rpc/derived_state.hpp"
#include "platform/rpc/rpc_channel.hpp"

namespace sluice::node {

class catch_up_service final : public rpc::derived_state {
public:
  struct parts {
    rpc::rpc_channel& calls;
    std::function<std::vector<node_id>()> reachable_others;
    /// Updates what is derived from the read models in turn. Thread-safe, and must not block.
    std::function<void()> refresh;
  };

  explicit catch_up_service(parts p);

  void catch_up(std::function<void()> done) override;
  void catch_up_everywhere(std::function<void()> done) override;

private:
  parts parts_;
};

} // namespace sluice::node
