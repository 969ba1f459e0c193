#include "services/control/policy/event_mover.hpp"

namespace sluice::control {

next_step<event_location> after_locate(partition_id asked, int attempt, const std::optional<locate_reply>& reply) {
  if (!reply)
    return {event_location{}};
  switch (reply->is) {
  case locate_reply::kind::here:
    return {event_location{asked, std::nullopt, true}};
  case locate_reply::kind::no_data:
    return {event_location{asked, std::nullopt, false}};
  case locate_reply::kind::leaving:
    return {event_location{asked, reply->other, true}};
  case locate_reply::kind::arriving:
    return {event_location{reply->other, asked, true}};
  case locate_reply::kind::elsewhere:
    break;
  }
  if (attempt < attempts_max)
    return {std::nullopt, reply->other};
  return {event_location{}, reply->other};
}

next_step<move_result> after_move(int attempt, const std::optional<move_reply>& reply) {
  if (!reply)
    return {move_result{move_progress::not_now, "the partition's leader does not answer; try again"}};
  if (!reply->elsewhere)
    return {reply->result};
  if (attempt < attempts_max)
    return {std::nullopt, reply->elsewhere};
  return {move_result{move_progress::not_now, "the event keeps changing partitions; try again"}, reply->elsewhere};
}

/// The event is paused while it moves, and the move cannot finish without the destination and the catalogue.
std::string why_not_move(partition_id from, partition_id to, const std::vector<node_id>& leaders) {
  constexpr partition_id catalogue_partition{0};
  if (from == to)
    return {};
  for (auto needed : {to, catalogue_partition})
    if (needed.value >= leaders.size() || !leaders[needed.value])
      return no_leader_message(needed);
  return {};
}

std::string no_leader_message(partition_id partition) {
  return "partition " + std::to_string(partition.value) + " has no leader right now; try again";
}

} // namespace sluice::control
