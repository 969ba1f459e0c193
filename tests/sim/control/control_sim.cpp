#include "sim/control/control_sim.hpp"

#include "cluster/placement.hpp"
#include "sim/control/control_cluster.hpp"

#include <algorithm>
#include <array>
#include <iterator>

namespace sluice::control_sim {

namespace {

using namespace std::chrono_literals;
using control::leader_balancer;

constexpr std::size_t nodes_max = 7;
constexpr int storm_faults = 12;
constexpr milliseconds settle_within = 90s;
constexpr milliseconds quiet_for = 2 * leader_balancer::tenure_min + 2 * leader_balancer::interval;
constexpr milliseconds sells_again_within = 30s;
constexpr auto repair_after = 20s;
constexpr milliseconds repaired_within = 150s;

void require(bool holds, const std::string& otherwise) {
  if (!holds)
    throw violation{otherwise};
}

cluster_plan plan_from(simulation::chance& random, planted_bug bug) {
  constexpr std::array<std::uint32_t, 4> partitions{1, 3, 4, 8};
  constexpr std::array<std::uint32_t, 4> replication{1, 3, 3, 5};
  return {.partitions = random.one_of(partitions),
          .replication = random.one_of(replication),
          .takes_card_numbers = random.below(3) == 0,
          .call_timeout = random.coin() ? payments::provider_watch::probe_timeout : milliseconds{0},
          .bug = bug};
}

class control_run {
public:
  control_run(std::uint64_t seed, planted_bug bug) : random_{seed}, cluster_{plan_from(random_, bug), random_} {
    for (auto more = random_.between(2, 4); more > 0; --more)
      cluster_.add_node(domain::node_role::member);
    if (random_.coin())
      cluster_.add_node(domain::node_role::bridge);
    random_.below(5); // keeps the runs of the seeds that once failed
    zones_ = random_.below(4);
    for (const auto& [id, node] : cluster_.nodes)
      choose_zone(id);
    if (random_.below(4) != 0)
      cluster_.set_repair(repair_after);
  }

  void run() {
    for (int fault = 0; fault < storm_faults; ++fault) {
      cluster_.run_for(tick * random_.between(0, 20));
      inject_fault();
    }
    settle(cluster_.transfers, "while several faults last");
    heal();
    settle(cluster_.changes, "after the faults have ended");
    cluster_.rebalance(); // removes the storm's pins
    settle(cluster_.changes, "after a rebalance");
    check_converged();
    check_sells();
    if (cluster_.catalogue().repair_after_seconds > 0 && random_.coin())
      return try_outage();
    switch (random_.below(6)) {
    case 0:
      return try_shared_fault();
    case 1:
      return try_pin();
    default:
      return try_single_fault();
    }
  }

private:
  node_id any_node() { return {static_cast<std::uint32_t>(1 + random_.below(cluster_.nodes.size()))}; }

  partition_id any_partition() { return {static_cast<std::uint32_t>(random_.below(cluster_.partitions.size()))}; }

  void choose_zone(node_id id) {
    if (zones_ > 1)
      cluster_.set_zone(id, std::to_string(random_.below(zones_)));
  }

  // ---- faults ----

  /// In one direction or in both.
  void cut_link(node_id from) {
    auto to = any_node();
    while (to == from)
      to = any_node();
    cluster_.cuts.insert({from, to});
    if (random_.coin())
      cluster_.cuts.insert({to, from});
  }

  /// Restarts the node with another provider, and any other such node with the right one. 0: only the latter.
  void misconfigure(node_id wrong) {
    for (auto& [id, node] : cluster_.nodes)
      if (std::exchange(node.has_other_provider, id == wrong) != (id == wrong)) {
        cluster_.crash(id);
        node.is_up = true;
      }
  }

  void inject_fault() {
    auto id = any_node();
    auto& node = cluster_.nodes.at(id);
    switch (random_.below(13)) {
    case 0:
      return cluster_.crash(id);
    case 1:
      node.is_disk_full = !node.is_disk_full;
      return;
    case 2:
      node.is_clock_wrong = !node.is_clock_wrong;
      return;
    case 3:
      node.reaches_provider = !node.reaches_provider;
      return;
    case 4:
      for (bool reaches = random_.coin(); auto& [other, each] : cluster_.nodes)
        each.reaches_provider = reaches;
      return;
    case 5:
      return misconfigure(id);
    case 6:
    case 7:
      return cut_link(id);
    case 8:
      return cluster_.set_draining(id, id.value > 1 && random_.coin()); // the last member cannot drain
    case 9:
      if (cluster_.nodes.size() < nodes_max) {
        cluster_.add_node(domain::node_role::member);
        choose_zone(cluster_.nodes.rbegin()->first);
      }
      return;
    case 10:
      return cluster_.transfer_and_pin(any_partition(), id);
    default:
      node.is_up = true;
      std::erase_if(cluster_.cuts, [id](const auto& cut) { return cut.first == id; });
    }
  }

  void heal() {
    misconfigure({});
    cluster_.cuts.clear();
    for (auto& [id, node] : cluster_.nodes) {
      node.is_up = node.reaches_provider = true;
      node.is_disk_full = node.is_clock_wrong = false;
    }
  }

  // ---- one fault in a healthy cluster ----

  void try_single_fault() {
    auto id = random_.coin() ? any_node() : cluster_.partitions[any_partition().value].leader;
    auto& node = cluster_.nodes.at(id);
    switch (random_.below(6)) {
    case 0:
      node.is_disk_full = true;
      break;
    case 1:
      node.is_clock_wrong = true;
      break;
    case 2:
      node.reaches_provider = false;
      break;
    case 3:
      misconfigure(id);
      break;
    default:
      cut_link(id);
    }
    cluster_.run_for(sells_again_within);
    check_sells();
    settle(cluster_.transfers, "while one fault lasts");
  }

  void try_shared_fault() {
    auto before = cluster_.transfers;
    bool is_outage = random_.coin();
    for (auto& [id, node] : cluster_.nodes) {
      node.reaches_provider = !is_outage;
      node.is_disk_full = !is_outage;
    }
    cluster_.run_for(tick * random_.between(1, 80));
    heal();
    cluster_.run_for(quiet_for);
    require(cluster_.transfers == before, "leaders move because of a fault that all nodes share");
    check_sells();
  }

  /// One or two nodes stop, or are cut off together: first briefly, and then for good. In the end they return.
  void try_outage() {
    std::set<node_id> away{any_node(), any_node()};
    bool is_split = random_.coin();
    auto begin = [&] {
      for (auto id : away)
        for (const auto& other : cluster_.nodes)
          if (!is_split)
            cluster_.crash(id);
          else if (!away.contains(other.first))
            cluster_.cuts.insert({{id, other.first}, {other.first, id}});
    };
    cluster_.copy_time = tick * random_.between(2, 8);
    auto before = cluster_.partitions;
    begin();
    cluster_.run_for(repair_after - 5s);
    heal();
    cluster_.run_for(10s);
    for (std::size_t p = 0; p < before.size(); ++p)
      require(cluster_.partitions[p].members_index == before[p].members_index, "a short outage moves replicas");
    begin();
    watch_repair();
    check_repaired(away);
    heal();
    watch_repair();
    cluster_.rebalance();
    settle(cluster_.changes, "after a repair");
    check_converged();
  }

  void try_pin() {
    auto partition = any_partition();
    const auto& p = cluster_.partitions[partition.value];
    auto to = *std::next(p.members.voters.begin(), random_.below(p.members.voters.size()));
    cluster_.transfer_and_pin(partition, to);
    cluster_.run_for(quiet_for);
    require(p.leader == to, "an operator's transfer is undone");
    cluster_.rebalance();
    check_converged();
  }

  // ---- checkers ----

  /// Runs until `counter` has stood still for `quiet_for`.
  void settle(const std::size_t& counter, const std::string& when) {
    auto deadline = cluster_.now() + settle_within;
    auto last = counter;
    for (auto changed_at = cluster_.now(); cluster_.now() - changed_at < quiet_for;) {
      cluster_.run_for(tick);
      if (std::exchange(last, counter) != counter)
        changed_at = cluster_.now();
      require(changed_at <= deadline, "partitions keep moving " + when);
    }
  }

  void watch_repair() {
    auto is_copying = [this](const sim_partition& p) {
      return p.leader &&
             std::ranges::any_of(p.members.learners, [&](node_id n) { return cluster_.has_link(p.leader, n); });
    };
    auto deadline = cluster_.now() + repaired_within;
    log_index last = 0;
    for (auto changed_at = cluster_.now(); cluster_.now() - changed_at < repair_after + 20s; cluster_.run_for(tick)) {
      require(std::ranges::count_if(cluster_.partitions, is_copying) <= 2,
              "a repair copies more than two partitions at a time");
      require(changed_at <= deadline, "a repair does not end");
      log_index steps = 0;
      for (const auto& p : cluster_.partitions)
        steps += p.members_index;
      if (std::exchange(last, steps) != steps)
        changed_at = cluster_.now();
    }
  }

  /// With a majority of the members and of partition 0's voters, every partition that has its own majority gets all copies.
  void check_repaired(const std::set<node_id>& away) const {
    auto active = control::active_members(cluster_.catalogue());
    auto all = active.size();
    std::erase_if(active, [&](node_id n) { return away.contains(n); });
    auto is_led_here = [&](const sim_partition& p) { return p.leader && !away.contains(p.leader); };
    if (2 * active.size() <= all || !is_led_here(cluster_.partitions[0]))
      return;
    for (const auto& p : cluster_.partitions) {
      auto live = std::ranges::count_if(p.members.voters, [&](node_id n) { return !away.contains(n); });
      require(!is_led_here(p) ||
                  std::cmp_greater_equal(live, std::min<std::size_t>(cluster_.plan.replication, active.size())),
              "a partition is not repaired");
    }
  }

  /// No zone has two copies more than one that has a member to spare.
  void check_zones(const sim_partition& p, const std::vector<node_id>& active) const {
    auto zone_of = [this](node_id n) { return cluster_.catalogue().nodes.at(n.value - 1).zone; };
    std::map<std::string, int> copies;
    for (auto voter : p.members.voters)
      ++copies[zone_of(voter)];
    for (auto spare : active)
      for (auto voter : p.members.voters)
        require(p.members.voters.contains(spare) || copies[zone_of(voter)] <= copies[zone_of(spare)] + 1,
                "replicas are not spread over the zones");
  }

  /// Every replica and every leader is where the catalogue wants it, and no active node keeps an outdated replica.
  void check_converged() const {
    auto active = control::active_members(cluster_.catalogue());
    std::vector<raft::membership> targets;
    for (std::uint32_t p = 0; p < cluster_.partitions.size(); ++p)
      targets.push_back(control::wanted_members(cluster_.catalogue(), {p}));
    auto leaders = preferred_leaders(targets, active);
    for (const auto& p : cluster_.partitions)
      check_zones(p, active);
    for (std::uint32_t p = 0; p < targets.size(); ++p) {
      auto name = "partition " + std::to_string(p);
      require(cluster_.partitions[p].members == targets[p], name + " has other members than its target");
      require(cluster_.partitions[p].leader == leaders[p], name + " is not at its preferred leader");
      for (auto id : active)
        require(cluster_.nodes.at(id).replicas[p].consensus.members.voters.empty() != targets[p].voters.contains(id),
                name + " has a missing or an outdated replica");
    }
  }

  bool can_charge(node_id id) const {
    const auto& node = cluster_.nodes.at(id);
    return node.reaches_provider && !node.has_other_provider && !node.running.verdict.payments_suspended;
  }

  bool is_sound(node_id id) const {
    const auto& node = cluster_.nodes.at(id);
    return can_charge(id) && !node.is_disk_full && !node.is_clock_wrong &&
           std::all_of(cluster_.nodes.begin(), cluster_.nodes.end(),
                       [&](const auto& other) { return cluster_.has_link(id, other.first); });
  }

  /// With at most one fault: a partition has a sound leader if it has a sound voter, a ready node can complete a
  /// purchase in every partition, and a node that can do so is ready.
  void check_sells() const {
    for (const auto& p : cluster_.partitions) {
      const auto& voters = p.members.voters;
      if (std::any_of(voters.begin(), voters.end(), [this](node_id n) { return is_sound(n); }))
        require(p.leader && is_sound(p.leader), "node " + std::to_string(p.leader.value) + " leads despite a fault");
    }
    for (const auto& [id, node] : cluster_.nodes) {
      auto name = "node " + std::to_string(id.value);
      // A partition without a leader is lost to all nodes alike.
      auto reaches_leader = [&, from = id](const auto& p) { return !p.leader || cluster_.has_link(from, p.leader); };
      bool reaches_all = std::all_of(cluster_.partitions.begin(), cluster_.partitions.end(), reaches_leader);
      bool has_leaders = std::all_of(cluster_.partitions.begin(), cluster_.partitions.end(),
                                     [](const auto& p) { return static_cast<bool>(p.leader); });
      if (node.is_ready(cluster_.plan.bug))
        require(reaches_all && (can_charge(id) || !cluster_.plan.takes_card_numbers),
                name + " is ready but cannot sell");
      else
        require(!has_leaders || !reaches_all || !node.reaches_provider || node.has_other_provider ||
                    node.is_clock_wrong,
                name + " could sell but is not ready");
    }
  }

  simulation::chance random_;
  sim_cluster cluster_;
  std::uint64_t zones_ = 0; // below 2: the nodes name none
};

} // namespace

std::string run_seed(std::uint64_t seed, planted_bug bug) {
  try {
    control_run{seed, bug}.run();
  } catch (const violation& found) {
    return found.what();
  }
  return {};
}

} // namespace sluice::control_sim
