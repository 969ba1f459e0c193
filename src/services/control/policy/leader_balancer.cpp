#include "services/control/policy/leader_balancer.hpp"

#include "cluster/placement.hpp"
#include "services/control/policy/connectivity.hpp"

#include <algorithm>
#include <utility>

namespace sluice::control {

namespace {

/// The voter is up to date, and has links to enough voters to win the election.
bool can_take_over(const cluster_view& view, const raft::status& leader, node_id node) {
  const auto& voters = leader.members.voters;
  auto votes = std::count_if(voters.begin(), voters.end(), [&](node_id v) { return are_linked(view, node, v); });
  return 2 * static_cast<std::size_t>(votes) > voters.size() &&
         std::any_of(leader.peers.begin(), leader.peers.end(), [&](const raft::status::peer& peer) {
           return peer.node == node && !peer.learner && peer.match + leader_balancer::lag_max >= leader.last_index;
         });
}

/// A node that has restarted has the whole log long before it has loaded its events and executed that log.
bool has_executed(const cluster_view& view, node_id node, partition_id partition, log_index index) {
  const auto* report = fresh_report(view, node);
  return report == nullptr || std::ranges::none_of(report->replicas, [&](const replica_report& r) {
           return r.partition == partition && r.applied < index;
         });
}

/// A voter that is being removed would have to hand over again, and might never get removed.
std::set<node_id> staying_voters(const cluster_view& view, partition_id partition) {
  return wanted_members(*view.catalogue, partition).voters;
}

bool has_broken_links(const fitness& all) {
  constexpr auto broken = static_cast<std::size_t>(fault::broken_links);
  return all.own[broken] > 0 ||
         std::ranges::any_of(all.candidates, [](const auto& one) { return one.second[broken] > 0; });
}

/// The fittest candidates among `nodes`.
template <class Nodes>
std::vector<node_id> fittest_of(const Nodes& nodes, const fitness& all) {
  std::vector<node_id> best;
  for (auto node : nodes) {
    auto known = all.candidates.find(node);
    if (known == all.candidates.end())
      continue;
    if (!best.empty() && known->second < all.candidates.at(best.front()))
      best.clear();
    if (best.empty() || known->second == all.candidates.at(best.front()))
      best.push_back(node);
  }
  return best;
}

/// Each partition's preferred leader, chosen among its own fittest voters.
std::vector<node_id> fittest_leaders(const cluster_view& view, const fitness& all) {
  auto members = agreed_members(view);
  for (auto& m : members) {
    auto best = fittest_of(m.voters, all);
    m.voters = {best.begin(), best.end()};
  }
  return preferred_leaders(members, active_members(*view.catalogue));
}

/// A payment account fails on some candidate, and another one is still probing it.
bool is_probe_pending(const cluster_view& view, const fitness& all) {
  for (const auto& failing : all.candidates)
    for (const auto& account : failing_accounts(view, failing.first))
      for (const auto& other : all.candidates)
        if (is_account_untried(view, other.first, account))
          return true;
  return false;
}

/// Whether the node is known to be able to use an account that fails here. A node that has not tried may fail too.
bool has_working_account(const cluster_view& view, node_id node) {
  auto failing = failing_accounts(view, view.self);
  return std::any_of(failing.begin(), failing.end(), [&](const auto& name) { return account_works(view, node, name); });
}

} // namespace

void leader_balancer::track(const observation& seen) {
  const auto& view = seen.cluster;
  auto before = std::exchange(fitness_, assess(view));
  if (!stable_since_ || before.candidates != fitness_.candidates || is_probe_pending(view, fitness_))
    stable_since_ = seen.now;

  auto known = std::exchange(fitter_, {});
  for (const auto& [node, faults] : fitness_.candidates) {
    auto reason = deciding_fault(fitness_.own, faults);
    if (!reason || (reason == fault::provider_away && !has_working_account(view, node)))
      continue;
    auto last = known.find(node);
    fitter_[node] = last != known.end() && last->second.reason == reason ? last->second : advantage{*reason, seen.now};
  }

  for (std::uint32_t p = 0; p < seen.replicas.size(); ++p) {
    const auto& r = seen.replicas[p];
    if (!r.leading) {
      tenures_.erase({p});
      continue;
    }
    auto& led = tenures_[{p}];
    if (led.term != r.consensus.term)
      led = {r.consensus.term, seen.now};
    if (seen.now - led.sampled_at >= interval) {
      led.sampled_at = seen.now;
      led.applied_earlier = std::exchange(led.applied, r.applied);
    }
  }
  std::erase_if(pins_, [&](const auto& p) { return !tenures_.contains(p.first) && seen.now - p.second >= pin_grace; });
}

std::vector<node_id> leader_balancer::fitter_voters(const observation& seen, partition_id partition) const {
  const auto& view = seen.cluster;
  const auto& consensus = seen.replicas[partition.value].consensus;
  auto staying = staying_voters(view, partition);
  std::vector<node_id> nodes;
  for (const auto& [node, lead] : fitter_)
    if (seen.now - lead.since >= confirmation_time(lead.reason) && staying.contains(node) &&
        can_take_over(view, consensus, node))
      nodes.push_back(node);
  return fittest_of(nodes, fitness_);
}

void leader_balancer::step(const observation& seen, actions& out) {
  track(seen);
  if (fitter_.empty())
    return;
  std::vector<node_id> preferred;
  for (auto& [partition, led] : tenures_) {
    if (partition.value >= std::min(seen.replicas.size(), seen.cluster.leaders.size()) ||
        (led.handed_over_at && seen.now - *led.handed_over_at < interval))
      continue;
    auto nodes = fitter_voters(seen, partition);
    if (nodes.empty())
      continue;
    if (preferred.empty())
      preferred = fittest_leaders(seen.cluster, fitness_);
    auto to = preferred[partition.value];
    if (std::find(nodes.begin(), nodes.end(), to) == nodes.end())
      to = nodes[partition.value % nodes.size()];
    led.handed_over_at = seen.now;
    out.emplace_back(transfer_leadership{
        partition, to, {led.term, seen.replicas[partition.value].applied}, describe(fitter_.at(to).reason)});
  }
}

void leader_balancer::balance(const observation& seen, round kind, actions& out) {
  track(seen);
  const auto& view = seen.cluster;
  bool is_periodic = kind == round::periodic;
  // While a link is broken, nodes can prefer different leaders.
  if (is_periodic && (seen.now - *stable_since_ < tenure_min || has_broken_links(fitness_)))
    return;
  if (!is_periodic)
    pins_.clear();
  auto preferred = fittest_leaders(view, fitness_);
  for (const auto& [partition, led] : tenures_) {
    if (partition.value >= std::min(seen.replicas.size(), preferred.size()))
      continue;
    const auto& r = seen.replicas[partition.value];
    auto to = preferred[partition.value];
    if (!to || to == view.self || fitness_.own < fitness_.candidates.at(to) || !can_take_over(view, r.consensus, to))
      continue;
    if (is_periodic &&
        (seen.now - led.since < tenure_min || pins_.contains(partition) ||
         !staying_voters(view, partition).contains(to) || !has_executed(view, to, partition, led.applied_earlier)))
      continue;
    out.emplace_back(transfer_leadership{partition, to, {led.term, r.applied}});
    if (is_periodic)
      return;
  }
}

std::vector<partition_id> transferable_partitions(const std::vector<local_replica>& replicas) {
  std::vector<partition_id> partitions;
  for (std::uint32_t p = 0; p < replicas.size(); ++p)
    if (replicas[p].leading && replicas[p].consensus.members.voters.size() > 1)
      partitions.push_back({p});
  return partitions;
}

node_id successor_of(const cluster_view& view, const std::vector<local_replica>& replicas, partition_id partition) {
  if (partition.value >= replicas.size())
    return {};
  const auto& consensus = replicas[partition.value].consensus;
  std::vector<node_id> able;
  for (auto voter : consensus.members.voters)
    if (voter != view.self && is_linked(view, voter) && can_take_over(view, consensus, voter))
      able.push_back(voter);
  auto best = fittest_of(able, assess(view));
  return best.empty() || best.size() == able.size() ? node_id{} : best[partition.value % best.size()];
}

} // namespace sluice::control
