// The call with which nodes share the payment accounts' rate limits.
#pragma once

#include "platform/rpc/calls.hpp"

#include <vector>

namespace sluice::rpc::calls {

/// To any node: the caller's demand. The answer is the called node's.
struct payment_demand {
  struct entry {
    std::string account;
    std::string endpoint;
    std::uint32_t amount = 0;

    static void fields(auto& m, auto& f) { f(1, m.account)(2, m.endpoint)(3, m.amount); }
  };

  struct report {
    node_id from;
    std::vector<entry> calls;     // per second
    std::vector<entry> purchases; // per minute, of the events that the node leads; without an endpoint

    static void fields(auto& m, auto& f) { f(1, m.from)(2, m.calls)(3, m.purchases); }
  };

  using answer = packed<report>;

  packed<report> body;

  static constexpr std::string_view name = "payment-demand";
  static constexpr std::chrono::milliseconds timeout = 2s;
};

} // namespace sluice::rpc::calls
