// The placer and the balancer together, on a model cluster with seeded faults.
#include "cluster/placement.hpp"
#include "control/policy/fixture.hpp"
#include "control/policy/model_cluster.hpp"

#include <catch2/catch.hpp>

namespace convergence_test {

using namespace control_fixture;
using namespace std::chrono_literals;

namespace {

constexpr std::uint32_t partition_count = 16;
constexpr std::uint32_t nodes_max = 7;
constexpr milliseconds settle_within = 70s;
constexpr milliseconds stays_quiet_for = 2 * leader_balancer::tenure_min + 2 * leader_balancer::interval;

void inject_fault(model_cluster& cluster) {
  node_id id{1 + cluster.below(cluster.all.size())};
  switch (cluster.below(6)) {
  case 0:
    cluster.crash(id);
    break;
  case 1:
    cluster.all.at(id).disk_full = !cluster.all.at(id).disk_full;
    break;
  case 2:
    cluster.set_draining(id, id.value > 1); // the catalogue never lets the last member drain
    break;
  case 3:
    cluster.set_draining(id, false);
    break;
  case 4:
    if (cluster.all.size() < nodes_max)
      cluster.add_node();
    break;
  default:
    cluster.all.at(id).is_up = true;
  }
}

void require_quiet(model_cluster& cluster) {
  cluster.run_for(settle_within);
  auto before = cluster.changes;
  cluster.run_for(stays_quiet_for);
  REQUIRE(cluster.changes == before);
}

/// Every replica and every leader is where the catalogue wants it, and no active node keeps an outdated replica.
void require_converged(const model_cluster& cluster) {
  auto active = active_members(cluster.catalogue());
  std::vector<raft::membership> targets;
  for (std::uint32_t p = 0; p < partition_count; ++p)
    targets.push_back(target_of({p}, active, cluster.catalogue().replication));
  auto leaders = preferred_leaders(targets, active);
  for (std::uint32_t p = 0; p < partition_count; ++p) {
    CAPTURE(p);
    REQUIRE(cluster.partitions[p].members == targets[p]);
    REQUIRE(cluster.partitions[p].leader.value == leaders[p].value);
    for (auto id : active)
      REQUIRE(cluster.all.at(id).replicas[p].consensus.members.voters.empty() != targets[p].voters.contains(id));
  }
}

} // namespace

TEST_CASE("cluster policies: once faults end, the cluster converges and nothing flaps", "[control][property]") {
  auto seed = GENERATE(range(1U, 19U));
  auto replication = 1 + 2 * (seed % 3);
  CAPTURE(seed, replication);
  model_cluster cluster{seed, partition_count, replication};
  for (auto more = 2 + cluster.below(4); more > 0; --more)
    cluster.add_node();
  for (int fault = 0; fault < 12; ++fault) {
    cluster.run_for(model_cluster::tick * cluster.below(30));
    inject_fault(cluster);
  }
  for (auto& [id, node] : cluster.all) {
    node.is_up = true;
    node.disk_full = false;
  }
  require_quiet(cluster);
  require_converged(cluster);

  INFO("with faults that last: one node is down, and one has a full disk");
  cluster.crash({1 + cluster.below(cluster.all.size())});
  cluster.all.at({1 + cluster.below(cluster.all.size())}).disk_full = true;
  require_quiet(cluster);
  CHECK(cluster.unsafe_deletions == 0);
}

} // namespace convergence_test
