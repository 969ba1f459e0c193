// When leadership is transferred, and to whom.
#include "cluster/placement.hpp"
#include "control/policy/fixture.hpp"
#include "services/control/policy/leader_balancer.hpp"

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

/// The transfers of the first step that makes any, with a step every 100 ms for at most `duration`.
std::vector<transfer_leadership> hand_over_within(leader_balancer& balancer, observation& seen, milliseconds duration) {
  for (auto until = seen.now + duration; seen.now <= until; seen.now += 100ms)
    if (auto transfers = only<transfer_leadership>(step(balancer, seen)); !transfers.empty())
      return transfers;
  return {};
}

std::set<node_id> targets(const std::vector<transfer_leadership>& transfers) {
  std::set<node_id> all;
  for (const auto& t : transfers)
    all.insert(t.to);
  return all;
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

TEST_CASE("leader_balancer: a periodic round waits for a node that is still executing its log", "[control][balancer]") {
  leader_balancer balancer;
  auto seen = healthy(3, 6);
  auto round_with = [&](log_index leader, log_index followers) {
    seen.now += leader_balancer::interval;
    for (auto& replica : seen.replicas)
      replica.applied = leader;
    for (auto node : {2U, 3U}) {
      report_of(seen, node).replicas.clear();
      for (std::uint32_t p = 0; p < 6; ++p)
        report_of(seen, node).replicas.push_back({.partition = {p}, .applied = followers});
    }
    return balance(balancer, seen, round::periodic).size();
  };
  for (log_index leader = 1'000; leader < 1'010; ++leader)
    CHECK(round_with(leader, 999) == 0);
  CHECK(round_with(2'000, 1'500) == 1); // its report is always a little behind
}

TEST_CASE("leader_balancer: a periodic round makes no transfer that would be undone", "[control][balancer]") {
  leader_balancer balancer;
  auto seen = healthy(5, 8);
  SECTION("by a node that sees the ends of a broken link differently") {
    break_link(seen, 4, 5);
    balance(balancer, seen, round::periodic);
    seen.now += leader_balancer::tenure_min;
    CHECK(balance(balancer, seen, round::periodic).empty());
  }
  SECTION("by the removal of the new leader") {
    edit_catalogue(seen.cluster, [](auto& catalogue) { catalogue.replication = 2; });
    int transfers = 0;
    for (int i = 0; i < 9; ++i, seen.now += leader_balancer::tenure_min)
      for (const auto& transfer : balance(balancer, seen, round::periodic)) {
        CHECK(wanted_members(*seen.cluster.catalogue, transfer.partition).voters.contains(transfer.to));
        set_leader(seen, transfer.partition.value, transfer.to.value, 2);
        ++transfers;
      }
    CHECK(transfers > 0);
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

TEST_CASE("leader_balancer: a stopping node chooses a successor only to avoid an unfit one", "[control][balancer]") {
  auto seen = healthy(3, 1);
  CHECK_FALSE(successor_of(seen.cluster, seen.replicas, {0}));
  health_of(seen, 2).payments_suspended = true;
  CHECK(successor_of(seen.cluster, seen.replicas, {0}) == node_id{3});
}

TEST_CASE("leader_balancer: an unfit leader hands over everything at once", "[control][balancer]") {
  leader_balancer balancer;
  auto seen = healthy(3, 6);
  health_of(seen, 1).is_clock_wrong = true;
  CHECK(hand_over_within(balancer, seen, leader_balancer::confirmation_time(fault::wrong_clock) - 1ms).empty());
  auto transfers = hand_over_within(balancer, seen, 0ms);
  CHECK(transfers.size() == 6);
  CHECK(targets(transfers) == nodes({2, 3}));
  SECTION("a transfer that failed is repeated after a pause") {
    CHECK(hand_over_within(balancer, seen, leader_balancer::interval - 1ms).empty());
    CHECK(hand_over_within(balancer, seen, 0ms).size() == 6);
  }
  SECTION("a partition that it wins later leaves immediately") {
    set_leader(seen, 4, 1, 3);
    CHECK(hand_over_within(balancer, seen, 0ms).size() == 1);
  }
}

TEST_CASE("leader_balancer: a leader without the provider waits for a node that reaches it", "[control][balancer]") {
  leader_balancer balancer;
  auto seen = healthy(3, 6);
  report_of(seen, 1).provider_away = true;
  CHECK(hand_over_within(balancer, seen, 30s).empty());
  CHECK(balance(balancer, seen, round::periodic).empty());
  health_of(seen, 3).provider_answers = true;
  auto transfers = hand_over_within(balancer, seen, leader_balancer::confirmation_time(fault::provider_away));
  CHECK(transfers.size() == 6);
  CHECK(targets(transfers) == nodes({3}));
}

TEST_CASE("leader_balancer: an account that fails only here counts, also while another fails everywhere",
          "[control][balancer]") {
  leader_balancer balancer;
  auto seen = healthy(3, 6);
  for (std::uint32_t n = 1; n <= 3; ++n)
    health_of(seen, n).accounts = {{"", {.works = true}}, {"eu", {.fails = n == 1}}, {"kr", {.fails = true}}};
  CHECK(hand_over_within(balancer, seen, 30s).empty());
  CHECK(balance(balancer, seen, round::periodic).empty());
  health_of(seen, 3).accounts["eu"].works = true;
  auto transfers = hand_over_within(balancer, seen, leader_balancer::confirmation_time(fault::provider_away));
  CHECK(transfers.size() == 6);
  CHECK(targets(transfers) == nodes({3}));
}

TEST_CASE("leader_balancer: a partition goes to the fittest of its own voters", "[control][balancer]") {
  leader_balancer balancer;
  auto seen = healthy(3, 1);
  seen.replicas[0].consensus.members.voters = nodes({1, 2});
  seen.replicas[0].consensus.peers.pop_back();
  health_of(seen, 1).payments_suspended = true;
  report_of(seen, 2).disk_full = true;
  CHECK(targets(hand_over_within(balancer, seen, 5s)) == nodes({2}));
}

TEST_CASE("leader_balancer: a node that could not win the election gets nothing", "[control][balancer]") {
  leader_balancer balancer;
  auto seen = healthy(5, 1);
  for (std::uint32_t n : {1U, 3U, 4U, 5U})
    report_of(seen, n).disk_full = true;
  for (std::uint32_t n : {3U, 4U, 5U})
    break_link(seen, 2, n);
  CHECK(hand_over_within(balancer, seen, 30s).empty());
}

TEST_CASE("leader_balancer: a node that has just recovered must stay fit to get partitions", "[control][balancer]") {
  leader_balancer balancer;
  auto seen = healthy(2, 2);
  report_of(seen, 2).disk_full = true;
  CHECK(hand_over_within(balancer, seen, 30s).empty());
  report_of(seen, 2).disk_full = false;
  CHECK(balance(balancer, seen, round::periodic).empty());
  seen.now += leader_balancer::tenure_min;
  CHECK(balance(balancer, seen, round::periodic).size() == 1);
}

TEST_CASE("leader_balancer: a pin ends with a forced round or with the leadership", "[control][balancer]") {
  leader_balancer balancer;
  auto seen = healthy(2, 2);
  balancer.pin({0}, seen.now);
  balancer.pin({1}, seen.now);
  CHECK(hand_over_within(balancer, seen, 30s).empty());
  CHECK(balance(balancer, seen, round::periodic).empty());
  SECTION("a forced round") {
    CHECK(balance(balancer, seen, round::forced).size() == 1);
  }
  SECTION("another node has led meanwhile") {
    for (std::uint32_t leader : {2U, 1U}) {
      set_leader(seen, 0, leader, 4 - leader);
      set_leader(seen, 1, leader, 4 - leader);
      CHECK(hand_over_within(balancer, seen, 30s).empty());
    }
  }
  CHECK(balance(balancer, seen, round::periodic).size() == 1);
}

} // namespace leader_balancer_test
