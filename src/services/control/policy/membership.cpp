#include "services/control/policy/membership.hpp"

#include <algorithm>
#include <utility>

namespace sluice::control {

membership::membership(stored_membership stored) : stored_{std::move(stored)} {}

void membership::step(const observation& seen, actions& out) {
  const auto& view = seen.cluster;
  if (!is_removal_stored_ &&
      (view.known_removed || is_listed_as_removed(*view.catalogue, stored_.founding_epoch, view.self))) {
    is_removal_stored_ = true;
    out.emplace_back(store_removal{});
  }
  if (!is_current(*view.catalogue))
    return bootstrap(seen.replicas, out);
  if (followed_ != view.catalogue)
    follow(view, out);
  // Old data could not hold the zone, and `announce_absent_node` may have crossed this node's own announcement.
  auto is_outdated = [&](const auto& n) {
    return n.id == view.self && (n.zone != stored_.zone || n.version != stored_.version);
  };
  if (is_announced_ && !view.catalogue->has_old_data() && std::ranges::any_of(view.catalogue->nodes, is_outdated))
    is_announced_ = is_announcement_proposed_ = false;
  if (!std::exchange(is_announcement_proposed_, true))
    out.emplace_back(propose_announcement{});
}

void membership::on_bootstrap_reply(bool answered) {
  is_bootstrap_proposed_ = answered;
}

void membership::on_announcement_reply(bool accepted) {
  is_announced_ = is_announcement_proposed_ = accepted;
}

bool membership::is_current(const domain::catalogue_update& catalogue) const {
  return control::is_current(catalogue, stored_.founding_epoch);
}

void membership::bootstrap(const std::vector<local_replica>& replicas, actions& out) {
  // A partition is ready when it has applied this epoch and delivered its messages about slots to the others.
  auto is_ready = [this](const local_replica& r) {
    return r.leading && r.founding >= stored_.founding_epoch && r.outbox == 0;
  };
  if (!stored_.founder || stored_.current.epoch >= stored_.founding_epoch || is_bootstrap_proposed_ ||
      replicas.empty() || !std::all_of(replicas.begin(), replicas.end(), is_ready))
    return;
  is_bootstrap_proposed_ = true;
  propose_bootstrap proposal;
  for (const auto& r : replicas)
    proposal.last_event = std::max(proposal.last_event, r.last_event);
  out.emplace_back(proposal);
}

void membership::follow(const cluster_view& view, actions& out) {
  followed_ = view.catalogue;
  founding listed{followed_->cluster_id, followed_->epoch};
  if (stored_.current != listed) {
    stored_.current = listed;
    out.emplace_back(store_founding{listed});
  }
  if (stored_.feature_level < followed_->feature_level) {
    stored_.feature_level = followed_->feature_level;
    out.emplace_back(store_feature_level{stored_.feature_level});
  }
  refuse_nodes refused;
  std::vector<peer_entry> peers;
  for (const auto& n : followed_->nodes)
    if (n.state == domain::node_state::removed)
      refused.removed.insert(n.id);
    else if (n.id != view.self)
      peers.push_back({n.id, n.name, n.peer_address, n.disk});
    else if (is_announced_ && !stored_.address.empty() && n.peer_address != stored_.address)
      is_announced_ = is_announcement_proposed_ = false; // overwritten by an earlier process, or by a copy
  out.emplace_back(std::move(refused));
  if (stored_.peers != peers) {
    stored_.peers = peers;
    out.emplace_back(set_peers{std::move(peers)});
  }
  out.emplace_back(confirm_following{std::move(listed)});
}

bool is_current(const domain::catalogue_update& catalogue, std::uint32_t founding_epoch) {
  return catalogue.founded && catalogue.epoch >= founding_epoch;
}

bool is_listed_as_removed(const domain::catalogue_update& catalogue, std::uint32_t founding_epoch, node_id node) {
  return is_current(catalogue, founding_epoch) &&
         std::any_of(catalogue.nodes.begin(), catalogue.nodes.end(),
                     [node](const auto& n) { return n.id == node && n.state == domain::node_state::removed; });
}

/// Needs the report of every partition's leader: a partition without a leader may have its only replica on that node.
std::string why_not_remove(const cluster_view& view, node_id node) {
  std::vector<std::size_t> held;
  std::vector<std::size_t> leaderless;
  auto leaders = leader_reports(view);
  for (std::size_t p = 0; p < leaders.size(); ++p)
    if (leaders[p].replica == nullptr)
      leaderless.push_back(p);
    else if (has_replica(leaders[p].replica->members, node))
      held.push_back(p);
  if (!held.empty())
    return "it still holds replicas of partitions " + comma_separated(held) + "; wait until they have moved";
  if (!leaderless.empty())
    return "partitions " + comma_separated(leaderless) +
           " have no leader right now, and this node may have the only copy: start it, or wait until they have a "
           "leader";
  return {};
}

} // namespace sluice::control
