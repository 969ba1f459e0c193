#include "services/control/policy/rebuild_planner.hpp"

#include "services/control/policy/connectivity.hpp"

#include <algorithm>

namespace sluice::control {

namespace {

bool can_be_spared(const cluster_view& view) {
  auto leaders = leader_reports(view);
  for (partition_id p{0}; p.value < leaders.size(); ++p.value) {
    const auto* leader = leaders[p.value].replica;
    if (leader == nullptr)
      return false;
    const auto& voters = leader->members.voters;
    auto stays = [&](node_id n) {
      return n != view.self && can_vote(view, n, p) && !(n < view.self && fresh_report(view, n)->is_damaged);
    };
    if (voters.contains(view.self) && 2 * std::ranges::count_if(voters, stays) <= std::ssize(voters))
      return false;
  }
  return !leaders.empty();
}

} // namespace

bool rebuild_planner::is_due(const cluster_view& view, host_time now) {
  possible_since_ = can_be_spared(view) ? std::optional{possible_since_.value_or(now)} : std::nullopt;
  return possible_since_ && now - *possible_since_ >= pause;
}

bool has_all_votes(const cluster_view& view) {
  auto leaders = leader_reports(view);
  for (partition_id p{0}; p.value < leaders.size(); ++p.value) {
    const auto* leader = leaders[p.value].replica;
    if (leader == nullptr || (wanted_members(*view.catalogue, p).voters.contains(view.self) &&
                              !(leader->members.voters.contains(view.self) && can_vote(view, view.self, p))))
      return false;
  }
  return !leaders.empty() && view.catalogue->founded;
}

} // namespace sluice::control
