// The call with which nodes compare their clocks.
#pragma once

#include "platform/rpc/calls.hpp"

namespace sluice::rpc::calls {

/// To any member: its control::clock_report.
struct clock_time {
  struct answer {
    std::int64_t machine_us = 0; // Unix time
    std::int64_t used_us = 0;
    std::uint32_t is_confirmed = 0;
    std::uint32_t is_member = 0;

    static void fields(auto& m, auto& f) { f(1, m.machine_us)(2, m.used_us)(3, m.is_confirmed)(4, m.is_member); }
  };

  static constexpr std::string_view name = "clock";
  static constexpr std::chrono::milliseconds timeout = 2s;

  static void fields(auto&, auto&) {}
};

} // namespace sluice::rpc::calls
