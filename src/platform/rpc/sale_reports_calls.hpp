// The calls between nodes behind rpc::sale_reports. Unless noted, they go to the leader of the event's partition.
#pragma once

#include "platform/rpc/calls.hpp"
#include "platform/rpc/sale_request.hpp"
#include "sluice/feed.pb.h"

namespace sluice::rpc::calls {

/// Recount the event from its feed records.
struct verify {
  using answer = document;
  static constexpr std::string_view name = "verify";
  static constexpr auto timeout = report_timeout;
  event_number event;
  std::uint32_t hops = 0; // how often nodes have forwarded the call
  std::string older;      // an earlier digest to check the records against; empty: none

  static void fields(auto& m, auto& f) { f(1, m.event)(2, m.hops)(3, m.older); }
};

/// List the operators' actions.
struct audit {
  using answer = document;
  static constexpr std::string_view name = "audit";
  static constexpr auto timeout = report_timeout;
  event_number event;
  std::uint32_t hops = 0;
  std::string older;

  static void fields(auto& m, auto& f) { f(1, m.event)(2, m.hops)(3, m.older); }
};

/// Report how fair the event's queue was.
struct fairness {
  using answer = document;
  static constexpr std::string_view name = "fairness";
  static constexpr auto timeout = report_timeout;
  event_number event;
  std::uint32_t hops = 0;

  static void fields(auto& m, auto& f) { f(1, m.event)(2, m.hops); }
};

/// One page of the queue's public log.
struct order_log {
  using answer = document;
  static constexpr std::string_view name = "order-log";
  static constexpr auto timeout = report_timeout;
  event_number event;
  std::uint32_t hops = 0;
  log_index after = 0;
  std::string form = {}; // "compact": a draw in steps is not listed

  static void fields(auto& m, auto& f) { f(1, m.event)(2, m.hops)(3, m.after).rest(4, m.form); }
};

/// Prove that a queue entry is in the last signed statement. Fails with `not_found` if it is not.
struct order_proof {
  using answer = document;
  static constexpr std::string_view name = "order-proof";
  static constexpr auto timeout = report_timeout;
  event_number event;
  std::uint32_t hops = 0;
  ticket_number ticket;

  static void fields(auto& m, auto& f) { f(1, m.event)(2, m.hops)(3, m.ticket); }
};

/// Search, replay or check a sale. The called node's errors reach the caller unchanged.
struct sale {
  using answer = document;
  static constexpr std::string_view name = "sale";
  static constexpr auto timeout = report_timeout;
  packed<sale_request> body;
};

/// To the leader of any partition the event was in: one page of its records, from log index `first` to `last`.
struct facts {
  using answer = proto::FeedPage;
  static constexpr std::string_view name = "facts";
  static constexpr std::chrono::milliseconds timeout = 30s;
  partition_id at;
  event_number event;
  log_index first = 0;
  log_index last = 0;

  static void fields(auto& m, auto& f) { f(1, m.at)(2, m.event)(3, m.first)(4, m.last); }
};

/// To any node: can you serve this revision of the event from memory?
struct warm {
  struct answer {
    std::string problem; // such as "lacks the stock"; empty: the node can serve it
  };

  static constexpr std::string_view name = "warm";
  static constexpr std::chrono::milliseconds timeout = 2s;
  event_number event;
  std::uint32_t revision = 0;

  static void fields(auto& m, auto& f) { f(1, m.event)(2, m.revision); }
};

} // namespace sluice::rpc::calls
