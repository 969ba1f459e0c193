// A node's readiness, warnings and metrics text.
#include "node/health_rules.hpp"
#include "node/prometheus_text.hpp"

#include <catch2/catch.hpp>

#include <limits>

namespace health_test {

using namespace sluice;
using namespace sluice::node;
using Catch::Contains;

namespace {

using texts = std::vector<std::string>;

readiness_observation ready_node() {
  readiness_observation o;
  o.has_keys = true;
  o.has_leader = {true, true};
  return o;
}

} // namespace

TEST_CASE("readiness: a node lists everything it still lacks", "[node]") {
  auto o = ready_node();
  CHECK(reasons_not_ready(o).empty());
  o.are_replicas_starting = o.is_stopping = true;
  o.has_leader[1] = false;
  o.unloaded_events = {{"gala", 0}};
  CHECK(reasons_not_ready(o) == texts{"partitions are starting", "partition 1 has no leader", "the node is stopping",
                                      "event gala is not loaded yet"});
  o.is_removed = true;
  CHECK(reasons_not_ready(o) == texts{"this node was removed from its cluster"});
}

TEST_CASE("readiness: a node without keys says what it waits for", "[node]") {
  auto o = ready_node();
  o.has_keys = false;
  CHECK(reasons_not_ready(o) == texts{"the cluster's shared keys have not arrived yet"});
  o.is_first_start = true;
  CHECK(reasons_not_ready(o) == texts{"the cluster is not founded yet"});
  o.awaits_comparison = true;
  CHECK(reasons_not_ready(o) == texts{"sales are being compared with the payment provider"});
  CHECK(is_loaded(o)); // so the comparison can begin
}

TEST_CASE("readiness: a partition that stays leaderless blocks it only if all do", "[node]") {
  auto o = ready_node();
  o.has_leader[1] = false;
  o.unloaded_events = {{"gala", 1}};
  CHECK_FALSE(is_loaded(o));
  o.leaderless = {1};
  CHECK(reasons_not_ready(o).empty());
  CHECK(is_loaded(o));
  o.leaderless = {0, 1};
  CHECK(reasons_not_ready(o) == texts{"partition 0 has no leader", "partition 1 has no leader"});
}

TEST_CASE("readiness: an event that loads later does not take a serving node out of service", "[node]") {
  auto o = ready_node();
  o.unloaded_events = {{"gala", 0}};
  CHECK(reasons_not_ready(o).size() == 1);
  o.has_served = true;
  CHECK(reasons_not_ready(o).empty());
}

TEST_CASE("warnings: resources and other nodes", "[node]") {
  warning_observation o;
  CHECK(warnings_for(o).empty());
  o.certificate_warnings = {"certificate"};
  o.consumer_warnings = {"consumer"};
  o.unreachable_nodes = {"b"};
  o.rejected_nodes = {"c"};
  o.is_memory_full = o.disk.low = true;
  o.disk_free = std::uint64_t{300} << 20;
  auto all = warnings_for(o);
  REQUIRE(all.size() == 6);
  CHECK(all[0] == "certificate");
  CHECK(all[1] == "consumer");
  CHECK(all[2] == "node b cannot be reached");
  CHECK_THAT(all[3], Contains("turned away, c."));
  CHECK_THAT(all[4], Contains("memory limit"));
  CHECK(all[5] == "the disk has 300 MiB left; the node stops when it is full");
  o.disk = {.low = false, .full = true};
  CHECK_THAT(warnings_for(o).back(), Contains("nobody new can join"));
}

TEST_CASE("warnings: a sale", "[node]") {
  warning_observation o;
  auto& sale = o.sales.emplace_back();
  sale.id = "gala";
  sale.warm_up_failure = "no provider";
  CHECK(warnings_for(o).empty()); // the sale has opened anyway

  SECTION("a failed warm-up before the opening") {
    sale.is_before_opening = true;
    CHECK(warnings_for(o) == texts{"event gala failed its warm-up: no provider"});
    sale.requires_warm_up = true;
    CHECK_THAT(warnings_for(o).at(0), Contains("sluicectl event open"));
  }
  SECTION("stuck payments and mismatches") {
    sale.payments_stuck = 2;
    sale.has_mismatches = sale.has_stopped_blocks = true;
    CHECK(warnings_for(o) == texts{"event gala has payments whose outcome is unknown: 2 (sluicectl deadletter list)",
                                   "event gala does not add up, and blocks are off sale (sluicectl reconcile gala)"});
  }
}

TEST_CASE("metrics: the samples of all components are grouped by name", "[node]") {
  metrics::registry registry;
  registry.add([](metrics::scrape& out) {
    out.counter("calls_total", "calls", 3, {{"kind", "a"}});
    out.histogram("wait", "waits", 9, {{1, 5}, {4, std::numeric_limits<double>::infinity()}}, {});
  });
  registry.add([](metrics::scrape& out) {
    out.counter("calls_total", "calls", 4, {{"kind", "b"}});
    if (out.with_revenue())
      out.gauge("revenue", "money", 100);
  });
  auto text = prometheus_text(registry.collect(false));
  CHECK_THAT(text, Contains("# TYPE calls_total counter\ncalls_total{kind=\"a\"} 3\ncalls_total{kind=\"b\"} 4\n"));
  CHECK_THAT(text, Contains("wait_count 4\nwait_sum 9\nwait_bucket{le=\"5\"} 1\nwait_bucket{le=\"+Inf\"} 4\n"));
  CHECK_THAT(text, !Contains("revenue"));
  CHECK_THAT(prometheus_text(registry.collect(true)), Contains("# TYPE revenue gauge\nrevenue 100\n"));
}

} // namespace health_test
