// The calls between nodes behind rpc::cluster_admin.
#pragma once

#include "cluster/partition/moves.hpp"
#include "platform/rpc/calls.hpp"

namespace sluice::rpc::calls {

/// To a partition's leader: begin to move a slot, or report the progress of its move.
struct move {
  struct answer {
    partition::slot_prospect::kind is{};
    partition_id where;
    std::string why;

    static void fields(auto& m, auto& f) { f(1, m.is)(2, m.where).rest(3, m.why); }
  };

  static constexpr std::string_view name = "move";
  static constexpr auto timeout = default_timeout;
  partition_id at;
  slot_number slot;
  partition_id to;

  static void fields(auto& m, auto& f) { f(1, m.at)(2, m.slot)(3, m.to); }
};

/// To a partition's leader: is the event in this partition?
struct find {
  /// nothing: the event belongs there, but the partition has no data for it.
  enum class state : std::uint8_t { here, nothing, leaving, arriving, elsewhere };

  struct answer {
    state is{};
    partition_id other; // here, nothing: the partition itself

    static void fields(auto& m, auto& f) { f(1, m.is)(2, m.other); }
  };

  static constexpr std::string_view name = "place";
  static constexpr auto timeout = default_timeout;
  partition_id at;
  event_number event;

  static void fields(auto& m, auto& f) { f(1, m.at)(2, m.event); }
};

inline constexpr std::string_view find_words[] = {"here", "nothing", "leaving", "arriving", "elsewhere"};

constexpr const auto& words_of(find::state) {
  return find_words;
}

/// To a partition's leader: transfer leadership to node `to`, or to the best follower if `to` is 0.
struct transfer {
  using answer = accepted;
  static constexpr std::string_view name = "transfer";
  static constexpr auto timeout = default_timeout;
  partition_id at;
  node_id to;

  static void fields(auto& m, auto& f) { f(1, m.at)(2, m.to); }
};

/// To a partition's leader: end the suspension that began at this entry.
struct release {
  using answer = accepted;
  static constexpr std::string_view name = "release";
  static constexpr auto timeout = default_timeout;
  partition_id at;
  log_index index = 0;
  event_number event;

  static void fields(auto& m, auto& f) { f(1, m.at)(2, m.index)(3, m.event); }
};

/// To any node: balance the leaders now.
struct rebalance {
  using answer = accepted;
  static constexpr std::string_view name = "rebalance";
  static constexpr auto timeout = default_timeout;

  static void fields(auto&, auto&) {}
};

/// To any node: reply as soon as you know this revision of the event.
struct know_event {
  using answer = accepted;
  static constexpr std::string_view name = "event";
  static constexpr auto timeout = default_timeout;
  std::string slug;
  std::uint32_t revision = 0;

  static void fields(auto& m, auto& f) { f(1, m.slug)(2, m.revision); }
};

} // namespace sluice::rpc::calls
