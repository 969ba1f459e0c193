#include "sim/control/control_cluster.hpp"

#include <algorithm>
#include <iterator>
#include <string>
#include <variant>

namespace sluice::control_sim {

namespace {

void elect(sim_partition& p, node_id leader) {
  p.leader = leader;
  p.target.reset();
  ++p.term;
}

} // namespace

sim_cluster::sim_cluster(const cluster_plan& how, simulation::chance& random)
    : plan{how}, partitions(how.partitions), random_{random} {
  auto first = std::make_shared<domain::catalogue_update>();
  first->founded = true;
  first->replication = plan.replication;
  catalogue_ = std::move(first);
  add_node(domain::node_role::member);
}

// ---- the operator and faults ----------------------------------------------------------------------------------------

template <class Change>
void sim_cluster::edit_catalogue(const Change& change) {
  auto edited = std::make_shared<domain::catalogue_update>(*catalogue_);
  change(*edited);
  catalogue_ = std::move(edited);
}

sim_node& sim_cluster::add_node(domain::node_role role) {
  node_id id{static_cast<std::uint32_t>(nodes.size() + 1)};
  edit_catalogue([&](auto& c) {
    c.nodes.emplace_back().id = id;
    c.nodes.back().role = role;
  });
  auto& node = nodes[id];
  node.is_bridge = role == domain::node_role::bridge;
  node.replicas.resize(node.is_bridge ? 0 : partitions.size());
  return node;
}

void sim_cluster::set_draining(node_id node, bool is_draining) {
  edit_catalogue([&](auto& c) {
    c.nodes.at(node.value - 1).state = is_draining ? domain::node_state::draining : domain::node_state::active;
  });
}

void sim_cluster::set_zone(node_id node, const std::string& zone) {
  edit_catalogue([&](auto& c) { c.nodes.at(node.value - 1).zone = zone; });
}

void sim_cluster::set_repair(std::chrono::seconds after) {
  edit_catalogue([&](auto& c) { c.repair_after_seconds = static_cast<std::uint32_t>(after.count()); });
}

void sim_cluster::crash(node_id id) {
  auto& node = nodes.at(id);
  node.is_up = false;
  node.running = {};
  node.placer = control::replica_placer{node.placer.departed()};
  for (auto& p : partitions)
    if (p.leader == id)
      elect(p, {});
}

void sim_cluster::transfer_and_pin(partition_id partition, node_id to) {
  auto& p = partitions[partition.value];
  transfer(p, to);
  if (p.leader == to && plan.bug != planted_bug::forgets_pin)
    nodes.at(to).running.balancer.pin(partition, now_);
}

void sim_cluster::rebalance() {
  for (auto& [id, node] : nodes) {
    if (!node.is_up)
      continue;
    observe(id, node);
    auto seen = node.running.seen;
    seen.replicas = node.replicas;
    control::actions out;
    node.placer.spread(seen, out);
    node.running.balancer.balance(seen, control::leader_balancer::round::forced, out);
    for (const auto& what : out)
      execute(id, node, what);
  }
}

void sim_cluster::run_for(milliseconds duration) {
  for (const auto& a : nodes)
    for (auto b = nodes.find(a.first); b != nodes.end(); ++b)
      if (auto& link = links_[{a.first, b->first}]; link.first != has_link(a.first, b->first))
        link = {!link.first, now_};
  for (auto until = now_ + duration; now_ < until;) {
    now_ += tick;
    for (auto& p : partitions)
      advance(p);
    active_when_decided_ = control::active_members(*catalogue_).size();
    for (auto& [id, node] : nodes) {
      if (!node.is_up)
        continue;
      observe(id, node);
      auto phase = (now_.time_since_epoch() + tick * id.value) % control::leader_balancer::interval;
      for (const auto& what : node.decide(phase.count() == 0, plan.bug))
        execute(id, node, what);
      call_provider(id, node);
    }
  }
}

// ---- Raft -----------------------------------------------------------------------------------------------------------

bool sim_cluster::can_send(node_id from, node_id to) const {
  return nodes.at(from).is_up && nodes.at(to).is_up && !cuts.contains({from, to});
}

bool sim_cluster::has_quorum(node_id leader, const std::set<node_id>& voters) const {
  auto votes = std::count_if(voters.begin(), voters.end(), [&](node_id n) { return has_link(leader, n); });
  return 2 * static_cast<std::size_t>(votes) > voters.size();
}

void sim_cluster::advance(sim_partition& p) {
  const auto& voters = p.members.voters;
  if (p.leader && !has_quorum(p.leader, voters))
    elect(p, {});
  if (p.leader && p.target && random_.coin())
    reconfigure(p);
  else if (!p.leader)
    if (auto candidate = *std::next(voters.begin(), random_.below(voters.size())); has_quorum(candidate, voters))
      elect(p, candidate);
}

/// One step: add a learner, promote one that has its copy, or remove a voter that is not wanted once there are enough others. A
/// leader that is not wanted hands over instead.
void sim_cluster::reconfigure(sim_partition& p) const {
  auto next = p.members;
  const auto& wanted = p.target->voters;
  auto is_unwanted = [&](node_id n) { return !wanted.contains(n); };
  auto missing = std::ranges::find_if(wanted, [&](node_id n) { return !control::has_replica(next, n); });
  auto copied = std::ranges::find_if(
      next.learners, [&](node_id n) { return has_link(p.leader, n) && now_ - p.copying_since[n] >= copy_time; });
  auto extra = std::ranges::find_if(next.voters, [&](node_id n) { return is_unwanted(n) && !has_link(p.leader, n); });
  if (extra == next.voters.end()) // Raft, too, removes those that do not answer first
    extra = std::ranges::find_if(next.voters, [&](node_id n) { return is_unwanted(n) && n != p.leader; });
  bool has_enough = next.voters.size() > wanted.size();
  node_id removed;
  if (std::ranges::any_of(next.learners, is_unwanted)) {
    std::erase_if(next.learners, is_unwanted);
  } else if (missing != wanted.end()) {
    next.learners.insert(*missing);
    p.copying_since[*missing] = now_;
  } else if (copied != next.learners.end()) {
    next.voters.insert(next.learners.extract(copied));
  } else if (has_enough && extra != next.voters.end()) {
    removed = next.voters.extract(extra).value();
  } else if (has_enough && is_unwanted(p.leader)) {
    auto successor =
        std::ranges::find_if(wanted, [&](node_id n) { return next.voters.contains(n) && has_link(p.leader, n); });
    if (successor != wanted.end())
      transfer(p, *successor);
    return;
  }
  if (next == p.members || !has_quorum(p.leader, next.voters))
    return;
  p.members = std::move(next);
  ++p.members_index;
  if (removed)
    check_live_copies(p, removed);
}

/// A copy is live while its leader reaches it. Nobody can know of a change in the last few seconds.
void sim_cluster::check_live_copies(const sim_partition& p, node_id removed) const {
  auto is_known_as = [&](node_id n, bool is_live) {
    auto [works, since] = links_.at(std::minmax(p.leader, n));
    return works == is_live && now_ - since > std::chrono::seconds{3};
  };
  auto live = std::ranges::count_if(p.members.voters, [&](node_id n) { return !is_known_as(n, false); });
  auto promised = std::min<std::size_t>(plan.replication, active_when_decided_);
  if (is_known_as(removed, true) && std::cmp_less(live, promised))
    throw violation{"removing node " + std::to_string(removed.value) + " leaves only " + std::to_string(live) +
                    " live copies"};
}

/// A successor without a quorum deposes the leader all the same.
void sim_cluster::transfer(sim_partition& p, node_id to) const {
  if (p.leader && p.leader != to && p.members.voters.contains(to) && has_link(p.leader, to))
    elect(p, has_quorum(to, p.members.voters) ? to : node_id{});
}

/// Members hear from their leader. A former member keeps its last state and knows no leader.
void sim_cluster::replicate(node_id id, const sim_partition& p, control::local_replica& local) const {
  bool hears = p.leader && control::has_replica(p.members, id) && can_send(p.leader, id);
  local.leading = hears && p.leader == id;
  local.consensus.leader = hears ? p.leader : node_id{};
  if (!hears || (local.consensus.term == p.term && local.consensus.members_index == p.members_index))
    return;
  local.consensus.term = p.term;
  local.consensus.members = p.members;
  local.consensus.members_index = p.members_index;
  local.consensus.peers.clear();
  for (auto voter : p.members.voters)
    local.consensus.peers.push_back({voter, 0, false, false});
}

// ---- the policies' host ---------------------------------------------------------------------------------------------

void sim_cluster::observe(node_id id, sim_node& node) {
  auto& process = node.running;
  auto& view = process.seen.cluster;
  process.seen.now = now_;
  view.self = id;
  view.catalogue = catalogue_;
  view.leaders.resize(partitions.size());
  for (std::uint32_t p = 0; p < partitions.size(); ++p) {
    if (!node.is_bridge)
      replicate(id, partitions[p], node.replicas[p]);
    if (partitions[p].leader && can_send(partitions[p].leader, id))
      view.leaders[p] = partitions[p].leader;
  }
  process.is_serving = process.is_serving || (partitions[0].leader && has_link(id, partitions[0].leader));
  for (auto& sent : std::exchange(process.inbox, {})) {
    if (sent.arrives_at > now_) {
      process.inbox.push_back(std::move(sent));
    } else {
      view.nodes[sent.from].report = *sent.report;
      process.heard_at[sent.from] = now_;
    }
  }
  for (const auto& [other, state] : nodes) {
    if (other == id)
      continue;
    auto& open_until = process.open_until[other];
    if (can_send(id, other))
      open_until = now_ + tick * random_.between(1, 3);
    auto& known = view.nodes[other];
    known.connected = now_ < open_until;
    known.report_age = std::chrono::duration_cast<milliseconds>(now_ - process.heard_at[other]);
    if (known.connected && (can_send(other, id) || control::fresh_report(view, other) != nullptr))
      process.linked.insert(other);
    else
      process.linked.erase(other);
  }
  view.nodes[id] = {.connected = true, .report = node.report(now_, plan.bug)};
}

void sim_cluster::send_status(node_id from, const control::node_report& report) {
  auto shared = std::make_shared<const control::node_report>(report);
  for (auto& [id, receiver] : nodes)
    if (id != from && can_send(from, id))
      receiver.running.inbox.push_back({from, now_ + tick * random_.between(0, 1), shared});
}

void sim_cluster::execute(node_id id, sim_node& node, const control::action& what) {
  if (std::holds_alternative<control::send_status>(what)) {
    send_status(id, *node.running.seen.cluster.nodes[id].report);
  } else if (const auto* verdict = std::get_if<control::apply_settings_verdict>(&what)) {
    node.running.verdict = verdict->value;
  } else if (const auto* probe = std::get_if<control::probe_provider>(&what)) {
    node.running.is_probing = probe->is_wanted && plan.bug != planted_bug::never_probes;
  } else if (const auto* change = std::get_if<control::change_replicas>(&what)) {
    ++changes;
    partitions[change->partition.value].target = change->target;
  } else if (const auto* proposal = std::get_if<control::propose_liveness>(&what)) {
    if (partitions[0].leader == id && plan.bug != planted_bug::never_proposes_death)
      edit_catalogue([&](auto& c) { c.nodes.at(proposal->node.value - 1).liveness = proposal->liveness; });
  } else if (const auto* hand_over = std::get_if<control::transfer_leadership>(&what)) {
    ++changes;
    ++transfers;
    transfer(partitions[hand_over->partition.value], hand_over->to);
  } else if (const auto* deletion = std::get_if<control::delete_replica>(&what)) {
    ++changes;
    if (partitions[deletion->partition.value].members.voters.contains(id))
      throw violation{"node " + std::to_string(id.value) + " deletes the replica of a voter"};
    node.replicas[deletion->partition.value] = {};
  }
}

void sim_cluster::call_provider(node_id id, sim_node& node) {
  auto& process = node.running;
  if (process.verdict.payments_suspended && plan.bug != planted_bug::pays_while_suspended) {
    process.watch = {};
    return;
  }
  auto leads = [id](const sim_partition& p) { return p.leader == id; };
  auto was_elected = [&](const sim_partition& p) { return leads(p) && p.members.voters.size() > 1; };
  // A node that is its partitions' only voter and hears nobody cannot know better.
  if (node.has_other_provider && std::any_of(partitions.begin(), partitions.end(), was_elected))
    throw violation{"node " + std::to_string(id.value) + " leads and charges the wrong account"};
  bool has_buyers = plan.takes_card_numbers || std::any_of(partitions.begin(), partitions.end(), leads);
  if (process.watch.take_probe(now_, process.is_probing) || (has_buyers && random_.below(4) != 0)) {
    if (node.reaches_provider)
      process.watch.on_answer(now_);
    else
      process.failing_calls.insert(now_ + plan.call_timeout);
  }
  for (auto& calls = process.failing_calls; !calls.empty() && *calls.begin() <= now_; calls.erase(calls.begin()))
    process.watch.on_failure(now_);
}

} // namespace sluice::control_sim
