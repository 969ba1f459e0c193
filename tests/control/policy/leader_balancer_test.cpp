// Which nodes may lead, and when leadership is transferred.
#include "control/policy/fixture.hpp"
#include "control/policy/leader_balancer.hpp"

#include <catch2/catch.hpp>

#include <map>

namespace leader_balancer_test {

using namespace control_fixture;
using namespace std::chrono_literals;

namespace {

using round = leader_balancer::round;

std::vector<transfer_leadership> balance(leader_balancer& balancer, const observation& seen, round kind) {
  actions out;
  balancer.balance(seen, kind, out);
  return only<transfer_leadership>(out);
}

std::set<node_id> eligible(const observation& seen) {
  auto all = eligible_leaders(seen.cluster);
  return {all.begin(), all.end()};
}

/// The number of partitions that a forced round gives to each node.
std::map<std::uint32_t, int> forced_shares(const observation& seen) {
  leader_balancer balancer;
  std::map<std::uint32_t, int> shares;
  for (const auto& t : balance(balancer, seen, round::forced))
    ++shares[t.to.value];
  return shares;
}

} // namespace

TEST_CASE("leader_balancer: only healthy active members are eligible", "[control][balancer]") {
  auto seen = healthy(3, 1);
  CHECK(eligible(seen) == nodes({1, 2, 3}));
  SECTION("draining") {
    set_state(seen.cluster, 3, domain::node_state::draining);
  }
  SECTION("no connection to it") {
    seen.cluster.nodes[{3}].connected = false;
  }
  SECTION("no connection from it") {
    seen.cluster.nodes[{3}].report_age = report_lifetime;
  }
  SECTION("a full disk") {
    report_of(seen, 3).disk_full = true;
  }
  CHECK(eligible(seen) == nodes({1, 2}));
}

TEST_CASE("leader_balancer: a fault that all nodes share excludes none", "[control][balancer]") {
  auto seen = healthy(3, 1);
  for (std::uint32_t n = 1; n <= 3; ++n)
    report_of(seen, n).disk_full = true;
  CHECK(eligible(seen) == nodes({1, 2, 3}));
}

TEST_CASE("leader_balancer: a periodic round transfers one partition with a settled leader", "[control][balancer]") {
  leader_balancer balancer;
  auto seen = healthy(3, 6);
  CHECK(balance(balancer, seen, round::periodic).empty());
  seen.now += leader_balancer::tenure_min - 1ms;
  CHECK(balance(balancer, seen, round::periodic).empty());
  seen.now += 1ms;
  SECTION("in the same term") {
    CHECK(balance(balancer, seen, round::periodic).size() == 1);
  }
  SECTION("a new term starts a new tenure") {
    for (std::uint32_t p = 0; p < 6; ++p)
      set_leader(seen, p, 1, 2);
    CHECK(balance(balancer, seen, round::periodic).empty());
  }
}

TEST_CASE("leader_balancer: a forced round evens out all partitions at once", "[control][balancer]") {
  using shares = std::map<std::uint32_t, int>;
  auto seen = healthy(3, 6);
  CHECK(forced_shares(seen) == shares{{2, 2}, {3, 2}});
  SECTION("a draining leader gives away everything") {
    set_state(seen.cluster, 1, domain::node_state::draining);
    CHECK(forced_shares(seen) == shares{{2, 3}, {3, 3}});
  }
  SECTION("a follower that lags too far gets nothing") {
    for (auto& r : seen.replicas) {
      r.consensus.peers[0].match = r.consensus.last_index - leader_balancer::lag_max;
      r.consensus.peers[1].match = r.consensus.last_index - leader_balancer::lag_max - 1;
    }
    CHECK(forced_shares(seen) == shares{{2, 2}});
  }
  SECTION("a follower that the leader treats as a learner gets nothing") {
    for (auto& r : seen.replicas)
      r.consensus.peers[0].learner = true;
    CHECK(forced_shares(seen) == shares{{3, 2}});
  }
  SECTION("a bridge transfers nothing") {
    seen.replicas.clear();
    CHECK(forced_shares(seen).empty());
  }
}

TEST_CASE("leader_balancer: partitions that this node does not hold count as well", "[control][balancer]") {
  auto seen = healthy(3, 4);
  for (std::uint32_t p = 0; p < 2; ++p) { // only node 2 holds these, which is its full share
    set_leader(seen, p, 2, 2);
    seen.replicas[p] = {};
    report_of(seen, 2).replicas[p].members.voters = nodes({2});
  }
  CHECK(forced_shares(seen) == std::map<std::uint32_t, int>{{3, 1}});
}

TEST_CASE("leader_balancer: a stopping node hands over what another voter can lead", "[control][balancer]") {
  auto seen = healthy(3, 3);
  set_leader(seen, 0, 2, 2);
  seen.replicas[1].consensus.members = {nodes({1}), nodes({2})};
  CHECK(transferable_partitions(seen.replicas) == std::vector<partition_id>{partition_id{2}});
}

} // namespace leader_balancer_test
