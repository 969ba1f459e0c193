// The calls between nodes that erasures need. All go to a partition's leader.
#pragma once

#include "platform/rpc/calls.hpp"

#include <string>
#include <vector>

namespace sluice::rpc::calls {

/// Which events of the partition's feed name a user, or whom the records of some events name.
struct mentions {
  struct search {
    partition_id partition;
    log_index after = 0;
    std::string user;                 // empty: everybody who is not erased,
    std::vector<event_number> events; // in these

    static void fields(auto& m, auto& f) { f(1, m.partition)(2, m.after)(3, m.user)(4, m.events); }
  };

  struct in_event {
    event_number event;
    std::vector<std::string> users;

    static void fields(auto& m, auto& f) { f(1, m.event)(2, m.users); }
  };

  struct page {
    std::vector<in_event> found;
    log_index next = 0; // ask again after this entry; 0: that was all

    static void fields(auto& m, auto& f) { f(1, m.found)(2, m.next); }
  };

  using answer = packed<page>;

  packed<search> body;

  static constexpr std::string_view name = "mentions";
  static constexpr std::chrono::milliseconds timeout = 2min;
};

/// Logs an ErasureStep, and answers once the leader has executed it.
struct erasure_step {
  struct request {
    partition_id partition;
    event_number event;
    std::string record;

    static void fields(auto& m, auto& f) { f(1, m.partition)(2, m.event).bytes(3, m.record); }
  };

  using answer = accepted;

  packed<request> body;

  static constexpr std::string_view name = "erasure-step";
  static constexpr std::chrono::milliseconds timeout = default_timeout;
};

struct purge_progress {
  struct answer {
    log_index applied = 0;
    std::uint32_t rewritten = 0; // the last round for which the leader's node has rewritten its feeds

    static void fields(auto& m, auto& f) { f(1, m.applied)(2, m.rewritten); }
  };

  partition_id partition;

  static void fields(auto& m, auto& f) { f(1, m.partition); }

  static constexpr std::string_view name = "purge-progress";
  static constexpr std::chrono::milliseconds timeout = default_timeout;
};

} // namespace sluice::rpc::calls
