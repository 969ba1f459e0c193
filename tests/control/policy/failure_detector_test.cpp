// When a member counts as dead, and as back.
#include "control/policy/fixture.hpp"
#include "services/control/policy/failure_detector.hpp"

#include <catch2/catch.hpp>

namespace failure_detector_test {

using namespace control_fixture;
using namespace std::chrono_literals;
using domain::liveness;

namespace {

struct five_members {
  observation seen = healthy(5, 1);
  failure_detector detector;

  five_members() {
    edit_catalogue(seen.cluster, [](auto& c) {
      c.replication = 3;
      c.repair_after_seconds = 300;
    });
  }

  void stop(std::uint32_t node) {
    for (std::uint32_t other = 1; other <= 5; ++other)
      if (other != node)
        break_link(seen, other, node);
  }

  void start_all() { seen.cluster.nodes = healthy(5, 1).cluster.nodes; }

  /// Applies the proposals, and returns the state of node 5.
  liveness after(std::chrono::seconds time) {
    for (auto until = seen.now + time; seen.now < until; seen.now += 1s)
      for (const auto& proposal : only<propose_liveness>(step(detector, seen)))
        edit_catalogue(seen.cluster,
                       [&](auto& c) { c.nodes.at(proposal.node.value - 1).liveness = proposal.liveness; });
    return seen.cluster.catalogue->nodes.back().liveness;
  }
};

} // namespace

TEST_CASE("failure_detector: a member is dead after the repair time, and alive once it has its replicas again",
          "[control][repair]") {
  five_members c;
  c.stop(5);
  CHECK(c.after(300s) == liveness::alive);
  CHECK(c.after(1s) == liveness::dead);
  c.start_all();
  report_of(c.seen, 1).replicas[0].members = {nodes({1, 2, 3}), nodes({5})};
  CHECK(c.after(3s) == liveness::dead);
  CHECK(c.after(60s) == liveness::returning);
  report_of(c.seen, 1).replicas[0].members = {nodes({1, 2, 5}), {}};
  CHECK(c.after(1s) == liveness::alive);
}

TEST_CASE("failure_detector: what does not make a member dead", "[control][repair]") {
  five_members c;
  c.stop(5);
  CHECK(c.after(200s) == liveness::alive);
  SECTION("two outages with a short return between them") {
    c.start_all();
    c.after(1s);
    c.stop(5);
  }
  SECTION("a broken link, while another node reaches it") {
    health_of(c.seen, 2).connected.insert({5});
  }
  SECTION("time in which this node was cut off from the majority") {
    c.stop(3);
    c.stop(4);
    c.after(600s);
    c.start_all();
    c.stop(5);
    CHECK(c.after(90s) == liveness::alive);
    CHECK(c.after(20s) == liveness::dead); // it does not start the time again either
    return;
  }
  SECTION("a restart of this node") {
    c.detector = {};
  }
  SECTION("the view of a node that does not lead the catalogue") {
    set_leader(c.seen, 0, 2, 2);
  }
  SECTION("a cluster without repair") {
    edit_catalogue(c.seen.cluster, [](auto& catalogue) { catalogue.repair_after_seconds = 0; });
  }
  SECTION("a cluster with one replica") {
    edit_catalogue(c.seen.cluster, [](auto& catalogue) { catalogue.replication = 1; });
  }
  CHECK(c.after(200s) == liveness::alive);
}

} // namespace failure_detector_test
