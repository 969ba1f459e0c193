// The calls between nodes behind rpc::customers.
#pragma once

#include "base/core/time/time.hpp"
#include "platform/rpc/calls.hpp"

#include <optional>
#include <vector>

namespace sluice::rpc {

struct seat_ref {
  block_number block;
  seat_index seat = 0;

  static void fields(auto& m, auto& f) { f(1, m.block)(2, m.seat); }

  friend auto operator<=>(const seat_ref&, const seat_ref&) = default;
};

struct partition_query {
  partition_id partition;
  std::string text;
  event_number event = {};          // 0: all
  std::vector<seat_ref> seats = {}; // of `event`, that `text` names
  bool is_user = false;             // `text` is exactly a user id, and nothing else
  bool is_partial = false;          // it may also be a part of a name or address

  static void fields(auto& m, auto& f) {
    f(1, m.partition)(2, m.text)(3, m.event)(4, m.seats)(5, m.is_user)(6, m.is_partial);
  }
};

struct customer_match {
  std::string user; // empty: a restored reservation that has no owner yet
  event_number event;
  std::string matched_by; // as the API says it
  std::optional<reservation_id> reservation;
  wall_time at{};        // of the record that matched
  std::string name = {}; // these two of that record, in a partial search
  std::string email = {};
  std::string issuer = {}; // set by the node that asked

  static void fields(auto& m, auto& f) {
    f(1, m.user)(2, m.event)(3, m.matched_by)(4, m.reservation)(5, m.at)(6, m.name)(7, m.email);
  }
};

struct partition_matches {
  std::vector<customer_match> matches;
  bool is_indexing = false; // so matches may be missing
  bool is_truncated = false;

  static void fields(auto& m, auto& f) { f(1, m.matches)(2, m.is_indexing)(3, m.is_truncated); }
};

struct history_query {
  event_number event;
  std::uint32_t hops = 0; // how often nodes have forwarded it
  std::string user;

  static void fields(auto& m, auto& f) { f(1, m.event)(2, m.hops)(3, m.user); }
};

} // namespace sluice::rpc

namespace sluice::rpc::calls {

/// To a partition's leader: look the text up in the customer index.
struct find_customers {
  using answer = packed<partition_matches>;
  static constexpr std::string_view name = "find-customers";
  static constexpr std::chrono::milliseconds timeout = 3s;
  packed<partition_query> body;
};

/// To a partition's leader: read the feed for records that name the text as a user.
struct scan_customers {
  using answer = packed<partition_matches>;
  static constexpr std::string_view name = "scan-customers";
  static constexpr auto timeout = report_timeout;
  packed<partition_query> body;
};

/// To the leader of the event: the user's history in it as JSON, which is `null` if there is none.
struct customer_history {
  using answer = document;
  static constexpr std::string_view name = "customer-history";
  static constexpr auto timeout = report_timeout;
  packed<history_query> body;
};

} // namespace sluice::rpc::calls
