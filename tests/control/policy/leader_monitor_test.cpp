// Reports about partitions that lose, regain or change their leader.
#include "control/policy/fixture.hpp"
#include "services/control/policy/leader_monitor.hpp"

#include <catch2/catch.hpp>

namespace leader_monitor_test {

using namespace control_fixture;
using namespace std::chrono_literals;

namespace {

actions watch(leader_monitor& monitor, const observation& seen, const std::set<partition_id>& departed = {}) {
  actions out;
  monitor.step(seen, departed, out);
  return out;
}

} // namespace

TEST_CASE("leader_monitor: an outage is reported when it starts and when it ends", "[control][monitor]") {
  leader_monitor monitor;
  auto seen = healthy(3, 2);
  set_leader(seen, 1, 2, 2);
  CHECK(watch(monitor, seen).empty());
  SECTION("no leader") {
    set_leader(seen, 1, 0, 3);
  }
  SECTION("an unreachable leader") {
    seen.cluster.nodes[{2}].connected = false;
  }
  SECTION("no leader of a partition that other nodes hold") {
    seen.replicas.clear();
    seen.cluster.leaders[1] = {};
  }
  seen.now += leader_monitor::leaderless_max;
  CHECK(watch(monitor, seen).empty());
  seen.now += 1ms;
  auto out = watch(monitor, seen);
  REQUIRE(out.size() == 1);
  CHECK(std::get<report_leaderless>(out[0]).partition == partition_id{1});
  CHECK(watch(monitor, seen).empty());

  auto repaired = healthy(3, 2);
  repaired.now = seen.now;
  set_leader(repaired, 1, 2, 4);
  out = watch(monitor, repaired);
  REQUIRE(out.size() == 1);
  CHECK(std::get<report_led_again>(out[0]).leader == node_id{2});
  CHECK(watch(monitor, repaired).empty());
}

TEST_CASE("leader_monitor: a replica that was left behind is not asked for the leader", "[control][monitor]") {
  leader_monitor monitor;
  auto seen = healthy(3, 1);
  set_leader(seen, 0, 2, 2);
  seen.replicas[0].consensus.leader = {};
  std::set<partition_id> departed{partition_id{0}};
  CHECK(watch(monitor, seen, departed).empty());
  seen.now += 1min;
  CHECK(watch(monitor, seen, departed).empty());
}

TEST_CASE("leader_monitor: every node reports a failover, only the new leader a transfer", "[control][monitor]") {
  leader_monitor monitor;
  auto seen = healthy(3, 2);
  auto lead_all = [&seen](std::uint32_t leader, log_term term) {
    set_leader(seen, 0, leader, term);
    set_leader(seen, 1, leader, term);
  };
  lead_all(2, 2);
  CHECK(watch(monitor, seen).empty());
  SECTION("a transfer between others") {
    lead_all(3, 3);
    CHECK(watch(monitor, seen).empty());
  }
  SECTION("a transfer to this node") {
    lead_all(1, 3);
    CHECK(only<report_takeover>(watch(monitor, seen)).at(0).is_previous_connected);
  }
  SECTION("a failover, in one report") {
    seen.cluster.nodes[{2}].connected = false;
    lead_all(3, 3);
    auto reports = only<report_takeover>(watch(monitor, seen));
    REQUIRE(reports.size() == 1);
    CHECK(reports[0].partitions.size() == 2);
    CHECK(reports[0].leader == node_id{3});
    CHECK(reports[0].previous == node_id{2});
    CHECK_FALSE(reports[0].is_previous_connected);
  }
}

} // namespace leader_monitor_test
