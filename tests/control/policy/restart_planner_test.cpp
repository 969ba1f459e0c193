// Whose turn it is to restart with the cluster's new settings.
#include "control/policy/fixture.hpp"
#include "services/control/policy/restart_planner.hpp"

#include <catch2/catch.hpp>

namespace restart_planner_test {

using namespace control_fixture;
using namespace std::chrono_literals;

namespace {

/// All nodes have stored new settings. Node 2 is the observer.
struct rollout {
  observation seen;
  restart_planner planner;

  explicit rollout(std::uint32_t nodes) : seen{healthy(nodes, 1)} {
    seen.cluster.self = {2};
    for (auto& [id, node] : seen.cluster.nodes) {
      node.report->settings_revision = 2;
      node.report->awaits_restart = true;
    }
  }

  void stop(std::uint32_t node) {
    for (std::uint32_t other = 1; other <= seen.cluster.nodes.size(); ++other)
      if (other != node)
        break_link(seen, other, node);
  }

  bool restarts_within(std::chrono::seconds time) {
    for (auto until = seen.now + time; seen.now < until;)
      if (planner.is_due(seen.cluster, seen.now += 1s))
        return true;
    return false;
  }
};

} // namespace

TEST_CASE("restart_planner: a node restarts a moment after the one before it is back", "[control][settings]") {
  rollout r{5};
  CHECK_FALSE(r.restarts_within(60s));
  auto& first = report_of(r.seen, 1);
  first.awaits_restart = first.serving = false;
  CHECK_FALSE(r.restarts_within(60s));
  SECTION("it serves") {
    first.serving = true;
  }
  SECTION("it waits for a majority with its new payment provider") {
    first.health.payments_suspended = true;
  }
  CHECK_FALSE(r.restarts_within(2s));
  CHECK(r.restarts_within(5s));
}

TEST_CASE("restart_planner: what stops the restarts", "[control][settings]") {
  rollout r{5};
  CHECK_FALSE(r.restarts_within(1s));
  report_of(r.seen, 1).awaits_restart = false;
  SECTION("a node has not come back, although the majority would hold") {
    r.stop(1);
  }
  SECTION("a node has rejected the settings") {
    report_of(r.seen, 4).rejects_settings = true;
  }
  SECTION("a node has not stored them yet") {
    report_of(r.seen, 4).settings_revision = 1;
  }
  SECTION("this node uses them") {
    report_of(r.seen, 2).awaits_restart = false;
  }
  CHECK_FALSE(r.restarts_within(600s));
}

TEST_CASE("restart_planner: a node that was down before counts only if a majority needs it", "[control][settings]") {
  auto nodes = GENERATE(3u, 5u);
  rollout r{nodes};
  report_of(r.seen, 1).awaits_restart = false;
  r.stop(3);
  CHECK(r.restarts_within(60s) == (nodes == 5));
}

TEST_CASE("restart_planner: a voter whose disk is being refilled makes no majority", "[control][settings]") {
  rollout r{3};
  report_of(r.seen, 1).awaits_restart = false;
  auto& replica = report_of(r.seen, 3).replicas.front();
  replica.can_vote = false;
  CHECK_FALSE(r.restarts_within(60s));
  replica.can_vote = true;
  CHECK(r.restarts_within(10s));
}

TEST_CASE("restart_planner: bridges go last", "[control][settings]") {
  rollout r{3};
  edit_catalogue(r.seen.cluster, [](auto& c) { c.nodes[0].role = domain::node_role::bridge; });
  CHECK(r.restarts_within(10s));
}

} // namespace restart_planner_test
