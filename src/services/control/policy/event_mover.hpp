// Locates events and moves them between partitions. Any node may be asked; it asks the leader of the partition where it
// believes the event to be, and follows that leader's redirect if the event has moved on.
#pragma once

#include "base/core/ids.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace sluice::control {

constexpr int attempts_max = 8; // partitions to ask, each named by the previous one

/// What to do with a leader's reply.
template <class Result>
struct next_step {
  std::optional<Result> result{};         // empty: ask again, after passing `redirect` to the router
  std::optional<partition_id> redirect{}; // where the event's slot is according to that leader
};

// ---- locating -------------------------------------------------------------------------------------------------------

struct locate_reply {
  /// no_data: the event belongs to the partition, which has no data of it.
  enum class kind : std::uint8_t { here, no_data, leaving, arriving, elsewhere };

  kind is{};
  partition_id other{}; // leaving: the destination; arriving: the source; elsewhere: the slot's partition
};

struct event_location {
  std::optional<partition_id> at{}; // empty: unknown, since no leader answered
  std::optional<partition_id> moving_to{};
  bool has_data = false;

  friend bool operator==(const event_location&, const event_location&) = default;
};

/// `attempt` counts from 1. `reply` is empty if the leader of `asked` did not answer.
next_step<event_location> after_locate(partition_id asked, int attempt, const std::optional<locate_reply>& reply);

// ---- moving ---------------------------------------------------------------------------------------------------------

enum class move_progress : std::uint8_t { impossible, begun, under_way, done, not_now };

struct move_result {
  move_progress is{};
  std::string why{}; // if it is impossible, for good or for now

  friend bool operator==(const move_result&, const move_result&) = default;
};

struct move_reply {
  move_result result{};
  std::optional<partition_id> elsewhere{}; // the slot is in that partition; `result` means nothing then
};

next_step<move_result> after_move(int attempt, const std::optional<move_reply>& reply);

/// Why the leader of `from` must not begin a move; empty: it may. `leaders` has one entry per partition.
std::string why_not_move(partition_id from, partition_id to, const std::vector<node_id>& leaders);

/// The message for an operator whose request needs the partition's leader.
std::string no_leader_message(partition_id partition);

} // namespace sluice::control
