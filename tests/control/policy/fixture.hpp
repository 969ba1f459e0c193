// Builds observations for the tests of the cluster policies and of the controller.
#pragma once

#include "services/control/policy/actions.hpp"
#include "services/control/policy/observation.hpp"

#include <cstdint>
#include <initializer_list>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <variant>
#include <vector>

namespace control_fixture {

using namespace sluice;
using namespace sluice::control;

inline std::set<node_id> nodes(std::initializer_list<std::uint32_t> numbers) {
  std::set<node_id> all;
  for (auto n : numbers)
    all.insert(node_id{n});
  return all;
}

inline domain::node_entry member(std::uint32_t number) {
  domain::node_entry n;
  n.id = {number};
  n.name = "node-" + std::to_string(number);
  n.peer_address = "host-" + std::to_string(number) + ":7000";
  n.disk = 100 + number;
  return n;
}

/// Publishes a changed copy of the catalogue, as the read models do.
template <class Change>
void edit_catalogue(cluster_view& view, const Change& change) {
  auto edited = std::make_shared<domain::catalogue_update>(*view.catalogue);
  change(*edited);
  view.catalogue = std::move(edited);
}

inline void set_state(cluster_view& view, std::uint32_t node, domain::node_state state) {
  edit_catalogue(view, [&](auto& c) { c.nodes.at(node - 1).state = state; });
}

inline node_report& report_of(observation& seen, std::uint32_t node) {
  return *seen.cluster.nodes.at({node}).report;
}

inline node_health& health_of(observation& seen, std::uint32_t node) {
  return report_of(seen, node).health;
}

/// Breaks the link in both directions, in the reports and in the observer's connections.
inline void break_link(observation& seen, std::uint32_t a, std::uint32_t b) {
  for (auto [from, to] : {std::pair{a, b}, std::pair{b, a}}) {
    health_of(seen, from).connected.erase({to});
    if (from == seen.cluster.self.value) {
      seen.cluster.nodes.at({to}).connected = false;
      seen.cluster.nodes.at({to}).report_age = report_lifetime;
    }
  }
}

/// Makes `leader` the only node that leads the partition, in the reports, the router and the local replica. 0: none.
inline void set_leader(observation& seen, std::uint32_t partition, std::uint32_t leader, log_term term) {
  auto& local = seen.replicas.at(partition);
  local.leading = leader == seen.cluster.self.value;
  local.consensus.leader = {leader};
  local.consensus.term = term;
  seen.cluster.leaders.at(partition) = {leader};
  for (auto& [node, known] : seen.cluster.nodes) {
    auto& reported = known.report->replicas.at(partition);
    reported.leading = node.value == leader;
    reported.term = term;
  }
}

/// Node 1's view of a healthy cluster in which every node holds every partition, and node 1 leads all of them.
inline observation healthy(std::uint32_t node_count, std::uint32_t partitions) {
  domain::catalogue_update catalogue;
  catalogue.founded = true;
  catalogue.cluster_id = "test";
  catalogue.epoch = 1;
  catalogue.replication = node_count;
  local_replica local{.applied = 1'000};
  local.consensus.last_index = 1'000;
  local.consensus.members_index = 10;
  for (std::uint32_t n = 1; n <= node_count; ++n) {
    catalogue.nodes.push_back(member(n));
    local.consensus.members.voters.insert(node_id{n});
    if (n > 1)
      local.consensus.peers.push_back({{n}, 1'000, false, false});
  }
  node_report report{.serving = true};
  for (std::uint32_t p = 0; p < partitions; ++p)
    report.replicas.push_back({{p}, 1, false, 1'000, local.consensus.members, 10, 1, true, 1'000});
  observation seen;
  seen.cluster.self = {1};
  seen.cluster.catalogue = std::make_shared<const domain::catalogue_update>(std::move(catalogue));
  seen.cluster.leaders.resize(partitions);
  seen.replicas.assign(partitions, local);
  for (std::uint32_t n = 1; n <= node_count; ++n) {
    report.health = node_health{.connected = local.consensus.members.voters};
    report.health.connected.erase({n});
    seen.cluster.nodes[{n}] = {true, report};
  }
  for (std::uint32_t p = 0; p < partitions; ++p)
    set_leader(seen, p, 1, 1);
  return seen;
}

/// The actions of one type, in order.
template <class Action>
std::vector<Action> only(const actions& all) {
  std::vector<Action> found;
  for (const auto& a : all)
    if (const auto* wanted = std::get_if<Action>(&a))
      found.push_back(*wanted);
  return found;
}

template <class Policy>
actions step(Policy& policy, const observation& seen) {
  actions out;
  policy.step(seen, out);
  return out;
}

} // namespace control_fixture
