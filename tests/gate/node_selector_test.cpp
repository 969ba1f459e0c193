#include "api/gate/access/node_selector.hpp"

#include <catch2/catch.hpp>

namespace node_selector_test {

using namespace std::chrono_literals;
using sluice::gate::node_health;
using sluice::gate::node_selector;
using sluice::gate::when_silent;
using list = node_selector::node_list;

constexpr node_selector::time_point t0{};
constexpr auto probed = t0 + node_selector::probe_delay;
constexpr auto judged = probed + node_selector::probe_timeout;

TEST_CASE("node selector: a node that responds in time is kept and never probed", "[gate]") {
  node_selector s{3};
  s.on_call(0, t0);
  CHECK(s.take_due_probes(probed - 1ms).empty());
  s.on_response(0, probed - 1ms, false);
  CHECK_FALSE(s.next_probe());
  CHECK(s.plan(t0, when_silent::give_up) == list{0, 1, 2});
}

TEST_CASE("node selector: a late response makes it probe all nodes", "[gate]") {
  node_selector s{2};
  s.on_call(0, t0);
  s.on_call(0, t0 + 400ms);
  CHECK(s.next_probe() == probed);
  CHECK(s.take_due_probes(probed) == list{0, 1});
  CHECK(s.take_due_probes(judged).empty());

  SECTION("a long poll is no failure") {
    s.on_probe(0, probed, node_health::ready);
    CHECK(s.plan(judged, when_silent::give_up) == list{0, 1});
    CHECK_FALSE(s.next_probe());
  }
  SECTION("a busy node that answers other calls is not silent") {
    s.on_response(0, probed + 1ms, false);
    s.on_probe(0, judged, node_health::silent);
    CHECK(s.plan(judged, when_silent::give_up) == list{0, 1});
  }
  SECTION("a frozen node is skipped until a probe finds it again, and the gate stays with the other") {
    s.on_probe(1, probed, node_health::ready);
    s.on_probe(0, judged, node_health::silent);
    s.on_failure(0, judged); // the abandoned call
    CHECK(s.plan(judged, when_silent::give_up) == list{1});
    CHECK(s.plan(judged, when_silent::wait) == list{1, 0});
    s.on_response(1, judged, false);
    CHECK(s.take_due_probes(judged + node_selector::probe_delay) == list{0});
    s.on_probe(0, judged + 1s, node_health::ready);
    CHECK(s.plan(judged + 1s, when_silent::give_up) == list{1, 0});
  }
  SECTION("with all nodes frozen, fail-open calls none and fail-closed one") {
    s.on_probe(0, judged, node_health::silent);
    s.on_probe(1, judged, node_health::silent);
    CHECK(s.plan(judged, when_silent::give_up).empty());
    CHECK(s.plan(judged, when_silent::wait) == list{0});
    CHECK(s.plan_for_visitor(judged) == list{0});
  }
}

TEST_CASE("node selector: stale and unreachable nodes come last, but are still tried", "[gate]") {
  node_selector s{3};
  s.on_failure(0, t0);
  s.on_response(1, t0, true);
  CHECK(s.plan(t0, when_silent::give_up) == list{2, 1, 0});
  s.on_response(1, t0, false); // a stale node serves files as usual
  CHECK(s.health(1) == node_health::not_ready);
  CHECK(s.take_due_probes(probed) == list{0, 1});
  s.on_probe(1, probed, node_health::ready);
  CHECK(s.health(1) == node_health::ready);
}

TEST_CASE("node selector: a node that denies an event that another knows is a stray", "[gate]") {
  node_selector s{2};
  s.on_response(1, t0, false);
  CHECK_FALSE(s.on_event_lookup({0}, 1, t0));
  CHECK(s.plan_for_visitor(t0) == list{1});

  SECTION("it is no substitute for a node that is down") {
    auto later = t0 + node_selector::stray_time;
    s.on_failure(1, later);
    CHECK_FALSE(s.on_event_lookup({0}, std::nullopt, later));
    CHECK(s.plan(later, when_silent::wait) == list{1, 0});
  }
  SECTION("an event that the cluster denies too is unknown") {
    CHECK(s.on_event_lookup({1, 0}, std::nullopt, t0));
    CHECK(s.plan_for_visitor(t0) == list{1});
  }
  SECTION("it can join the cluster") {
    s.on_event_lookup({}, 0, t0);
    CHECK(s.plan_for_visitor(t0) == list{1, 0});
  }
}

TEST_CASE("node selector: before any node has known an event, every denial counts", "[gate]") {
  node_selector s{2};
  CHECK_FALSE(s.on_event_lookup({}, std::nullopt, t0));
  CHECK(s.on_event_lookup({0}, std::nullopt, t0));
  CHECK(s.plan_for_visitor(t0) == list{0, 1});
}

} // namespace node_selector_test
