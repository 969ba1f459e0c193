// Where replicas go, and when those left behind are deleted.
#include "control/policy/fixture.hpp"
#include "services/control/policy/replica_placer.hpp"

#include <catch2/catch.hpp>

namespace replica_placer_test {

using namespace control_fixture;
using namespace std::chrono_literals;

namespace {

actions place(const observation& seen) {
  actions out;
  replica_placer{}.place(seen, out);
  return out;
}

actions track(replica_placer& placer, const observation& seen) {
  actions out;
  placer.track_departures(seen, out);
  return out;
}

/// Partition 0 has moved to nodes 4, 5 and 6. Node 1 still has its former replica, which hears from no leader.
observation left_behind() {
  auto seen = healthy(7, 1);
  edit_catalogue(seen.cluster, [](auto& c) { c.replication = 3; });
  REQUIRE(wanted_members(*seen.cluster.catalogue, {0}).voters == nodes({4, 5, 6}));
  set_leader(seen, 0, 4, 2);
  seen.replicas[0].consensus.leader = {};
  report_of(seen, 4).replicas[0] = {{0}, 2, true, 1'000, {nodes({4, 5, 6}), {}}, 20, 2};
  return seen;
}

} // namespace

TEST_CASE("replica_placer: each leader moves its own partitions to the active members", "[control][placer]") {
  auto seen = healthy(3, 2);
  set_leader(seen, 0, 2, 2);
  CHECK(place(seen).empty());
  SECTION("a draining node loses its replicas") {
    set_state(seen.cluster, 3, domain::node_state::draining);
    auto changes = only<change_replicas>(place(seen));
    REQUIRE(changes.size() == 1);
    CHECK(changes[0].partition == partition_id{1});
    CHECK(changes[0].target.voters == nodes({1, 2}));
  }
  SECTION("a new member gets replicas, a bridge does not") {
    edit_catalogue(seen.cluster, [](auto& c) {
      c.replication = 5;
      c.nodes.push_back(member(4));
      c.nodes.push_back(member(5));
      c.nodes.back().role = domain::node_role::bridge;
    });
    CHECK(only<change_replicas>(place(seen)).at(0).target.voters == nodes({1, 2, 3, 4}));
  }
  SECTION("an unreachable node keeps its replicas") {
    seen.cluster.nodes[{3}] = {};
    CHECK(place(seen).empty());
  }
  SECTION("without an active member nothing moves") {
    for (std::uint32_t n = 1; n <= 3; ++n)
      set_state(seen.cluster, n, domain::node_state::draining);
    CHECK(place(seen).empty());
  }
}

TEST_CASE("replica_placer: an only replica leaves an active member only on request", "[control][placer]") {
  auto seen = healthy(2, 1);
  edit_catalogue(seen.cluster, [](auto& c) { c.replication = 1; });
  REQUIRE(wanted_members(*seen.cluster.catalogue, {0}).voters == nodes({2}));
  set_leader(seen, 0, 1, 2);
  seen.replicas[0].consensus.members = {nodes({1}), {}};
  actions out = place(seen);
  CHECK(out.empty());
  SECTION("by a rebalance") {
    replica_placer{}.spread(seen, out);
  }
  SECTION("by a drain") {
    set_state(seen.cluster, 1, domain::node_state::draining);
    out = place(seen);
  }
  SECTION("a move that has begun is finished") {
    seen.replicas[0].consensus.members.learners = nodes({2});
    out = place(seen);
  }
  CHECK(only<change_replicas>(out).at(0).target.voters == nodes({2}));
}

TEST_CASE("replica_placer: a live copy stays while a wanted voter is down", "[control][placer]") {
  auto seen = healthy(4, 1);
  edit_catalogue(seen.cluster, [](auto& c) { c.replication = 3; });
  set_state(seen.cluster, 4, domain::node_state::draining);
  CHECK(only<change_replicas>(place(seen)).at(0).target.voters == nodes({1, 2, 3}));
  seen.cluster.nodes[{2}] = {};
  CHECK(only<change_replicas>(place(seen)).at(0).target.voters == nodes({1, 2, 3, 4}));
  seen.cluster.nodes[{4}].report.reset(); // the leader has just started
  CHECK(only<change_replicas>(place(seen)).at(0).target.voters == nodes({1, 2, 3, 4}));
}

TEST_CASE("replica_placer: a move that is no longer wanted is withdrawn", "[control][placer]") {
  auto seen = healthy(3, 1);
  replica_placer placer;
  actions out;
  for (auto state : {domain::node_state::draining, domain::node_state::active, domain::node_state::active}) {
    set_state(seen.cluster, 3, state);
    placer.place(seen, out);
  }
  auto changes = only<change_replicas>(out);
  REQUIRE(changes.size() == 2);
  CHECK(changes[1].target.voters == nodes({1, 2, 3}));
}

TEST_CASE("replica_placer: a repair copies two partitions at a time", "[control][placer]") {
  auto seen = healthy(4, 8);
  edit_catalogue(seen.cluster, [](auto& c) {
    c.replication = 3;
    c.nodes[2].liveness = domain::liveness::dead;
  });
  auto set_members = [&](std::uint32_t p, const raft::membership& members) {
    seen.replicas[p].consensus.members = report_of(seen, 1).replicas[p].members = members;
  };
  replica_placer placer;
  auto copied_after = [&](milliseconds time) {
    seen.now += time;
    actions out;
    placer.place(seen, out);
    std::vector<std::uint32_t> all;
    for (const auto& change : only<change_replicas>(out))
      if (const auto& present = seen.replicas[change.partition.value].consensus.members.voters;
          change.target.voters.contains({4}) && !present.contains({4}))
        all.push_back(change.partition.value);
      else
        CHECK(change.target.voters == present);
    return all;
  };
  for (std::uint32_t p = 0; p < 8; ++p)
    set_members(p, {nodes({1, 2, 3}), {}});
  CHECK(copied_after(0s).empty());
  CHECK(copied_after(2s) == std::vector{0u, 1u});
  set_members(5, {nodes({1, 2, 3}), nodes({4})});
  CHECK(copied_after(0s) == std::vector{0u, 5u});
  set_members(5, {nodes({1, 2, 4}), {}});
  set_members(0, {nodes({1, 2, 4}), {}});
  CHECK(copied_after(0s).empty());
  CHECK(copied_after(2s) == std::vector{1u, 2u});
  set_members(1, {nodes({1, 2, 3}), nodes({4})});
  set_members(2, {nodes({1, 2, 3}), nodes({4})});
  report_of(seen, 1).replicas[2].leading = false; // as after an election, until the new leader reports
  CHECK(copied_after(0s) == std::vector{1u, 2u});
  CHECK(copied_after(1s) == std::vector{1u, 2u});
}

TEST_CASE("replica_placer: a departure is stored at once, and the replica deleted later", "[control][placer]") {
  replica_placer placer;
  auto seen = left_behind();
  auto out = track(placer, seen);
  REQUIRE(out.size() == 1);
  CHECK(std::get<store_departure>(out[0]).has_left);
  CHECK(placer.departed().contains({0}));
  seen.now += replica_placer::delete_after - 1ms;
  CHECK(track(placer, seen).empty());
  seen.now += 1ms;
  SECTION("naming the membership that does without it") {
    auto deleted = only<delete_replica>(track(placer, seen));
    REQUIRE(deleted.size() == 1);
    CHECK(deleted[0].members_term == 2);
    CHECK(deleted[0].members_index == 20);
  }
  SECTION("not before that membership is committed") {
    report_of(seen, 4).replicas[0].commit = 19;
    CHECK(track(placer, seen).empty());
  }
  SECTION("not while the replica hears from a leader") {
    seen.replicas[0].consensus.leader = {4};
    CHECK(track(placer, seen).empty());
  }
  SECTION("not on an outdated report") {
    seen.cluster.nodes[{4}].report_age = report_lifetime;
    CHECK(track(placer, seen).empty());
  }
  SECTION("not if the partition is about to come back") {
    edit_catalogue(seen.cluster, [](auto& c) { c.replication = 7; });
    CHECK(track(placer, seen).empty());
  }
  SECTION("not on a draining node, whose wait starts again when it becomes active") {
    set_state(seen.cluster, 1, domain::node_state::draining);
    CHECK(track(placer, seen).empty());
    set_state(seen.cluster, 1, domain::node_state::active);
    CHECK(track(placer, seen).empty());
    seen.now += replica_placer::delete_after;
    CHECK(only<delete_replica>(track(placer, seen)).size() == 1);
  }
  SECTION("a partition that comes back is no longer marked") {
    report_of(seen, 4).replicas[0].members.learners = nodes({1});
    out = track(placer, seen);
    REQUIRE(out.size() == 1);
    CHECK_FALSE(std::get<store_departure>(out[0]).has_left);
    CHECK(placer.departed().empty());
  }
}

TEST_CASE("replica_placer: a report that is older than the local log proves no departure", "[control][placer]") {
  replica_placer placer;
  auto seen = left_behind();
  SECTION("an older membership") {
    seen.replicas[0].consensus.members_index = 21;
  }
  SECTION("an older term") {
    seen.replicas[0].consensus.term = 3;
  }
  CHECK(track(placer, seen).empty());
}

TEST_CASE("replica_placer: after a restart, a stored departure waits again", "[control][placer]") {
  replica_placer placer{std::set<partition_id>{partition_id{0}}};
  auto seen = left_behind();
  seen.now += 1h;
  CHECK(track(placer, seen).empty());
  seen.now += replica_placer::delete_after;
  CHECK(only<delete_replica>(track(placer, seen)).size() == 1);
}

} // namespace replica_placer_test
