// The call between nodes behind rpc::buyers.
#pragma once

#include "base/core/time/time.hpp"
#include "platform/rpc/calls.hpp"

#include <string>
#include <vector>

namespace sluice::rpc {

struct buyer_query {
  std::vector<std::uint32_t> partitions;
  std::vector<std::string> users = {}; // whose records are wanted
  std::string email = {};              // whose users are wanted

  static void fields(auto& m, auto& f) { f(1, m.partitions)(2, m.users)(3, m.email); }
};

/// A copy of a feed record.
struct buyer_record {
  event_number event;
  log_index index = 0; // in the event's own count
  std::uint32_t number = 0;
  wall_time at{};
  std::string fact;

  static void fields(auto& m, auto& f) { f(1, m.event)(2, m.index)(3, m.number)(4, m.at).bytes(5, m.fact); }
};

struct buyer_records {
  std::vector<buyer_record> records;
  std::vector<std::string> users = {};
  bool is_incomplete = false;

  static void fields(auto& m, auto& f) { f(1, m.records)(2, m.users)(3, m.is_incomplete); }
};

} // namespace sluice::rpc

namespace sluice::rpc::calls {

/// To the node that leads the partitions.
struct read_buyers {
  using answer = packed<buyer_records>;
  static constexpr std::string_view name = "read-buyers";
  static constexpr std::chrono::milliseconds timeout = 3s;
  packed<buyer_query> body;
};

} // namespace sluice::rpc::calls
