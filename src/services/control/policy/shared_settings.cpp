#include "services/control/policy/shared_settings.hpp"

#include <algorithm>
#include <map>

namespace sluice::control {

namespace {

const node_report* latest_report(const cluster_view& view, node_id node) {
  auto known = view.nodes.find(node);
  return known != view.nodes.end() && known->second.report ? &*known->second.report : nullptr;
}

struct setting_votes {
  std::map<std::string_view, std::size_t> by_value;
  std::size_t missing = 0; // members without any report
};

setting_votes votes_on(const cluster_view& view, const std::string& name) {
  setting_votes votes;
  for (const auto& n : view.catalogue->nodes) {
    if (n.role != domain::node_role::member || n.state == domain::node_state::removed)
      continue;
    const auto* report = latest_report(view, n.id);
    if (report == nullptr)
      ++votes.missing;
    else if (report->health.settings.contains(name))
      ++votes.by_value[report->health.settings.at(name)];
  }
  return votes;
}

/// The most votes for any value but this one.
std::size_t votes_against(const setting_votes& votes, std::string_view value) {
  std::size_t most = 0;
  for (const auto& [other, count] : votes.by_value)
    if (other != value)
      most = std::max(most, count);
  return most;
}

} // namespace

agreement agreement_on(const cluster_view& view, const std::string& name, const std::string& value) {
  auto votes = votes_on(view, name);
  auto same = votes.by_value[value];
  auto against = votes_against(votes, value);
  if (against > same)
    return agreement::outvoted;
  if (same >= against + votes.missing)
    return agreement::confirmed;
  return against == 0 ? agreement::unopposed : agreement::contested;
}

} // namespace sluice::control
