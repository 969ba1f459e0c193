// Findings over time: what counts as transient, and when a replica has stalled.
#include "diagnosis/fixture.hpp"
#include "platform/diagnosis/debouncer.hpp"
#include "platform/diagnosis/finding_tracker.hpp"
#include "platform/diagnosis/progress_watch.hpp"

#include <catch2/catch.hpp>

namespace over_time_test {

using namespace sluice;
using namespace sluice::diagnosis;
using namespace std::chrono_literals;
using test::codes_of;

namespace {

using texts = std::vector<std::string>;

/// Steps both state machines twice a second, as a node does.
struct observer {
  void run_for(milliseconds duration) {
    for (; duration > 0ms; duration -= 500ms) {
      progress.step(seen.cluster, 500ms);
      auto changes = tracker.step(present(), 500ms);
      for (const auto& f : changes.started)
        log.push_back("+" + f.code);
      for (const auto& f : changes.ended)
        log.push_back("-" + f.code);
    }
  }

  findings present() const {
    auto now = seen;
    progress.annotate(now.cluster);
    return diagnose(now);
  }

  texts for_operators() const { return codes_of(tracker.for_operators(present())); }

  texts for_public() const { return codes_of(tracker.for_public(present())); }

  observation seen = test::healthy_observation();
  progress_watch progress;
  finding_tracker tracker{"a"};
  texts log;
};

} // namespace

TEST_CASE("over time: a failover shows in the cluster's status, but raises no alarm", "[diagnosis]") {
  observer a;
  for (int failover = 0; failover < 5; ++failover) {
    a.seen.cluster.partitions[0].leader = 0;
    a.run_for(2s);
    CHECK(a.for_operators() == texts{"PARTITION_LEADERLESS"});
    CHECK(a.for_public().empty());
    CHECK(a.tracker.lasting().empty());
    a.seen.cluster.partitions[0].leader = 2;
    a.run_for(1s);
  }
  CHECK(a.log.empty());
}

TEST_CASE("over time: a lasting fault starts once and ends once, even if it comes and goes", "[diagnosis]") {
  observer a;
  auto& b = a.seen.cluster.nodes[1];
  for (int outage = 0; outage < 3; ++outage) {
    b.is_reachable = false;
    a.run_for(60s);
    CHECK(a.for_public() == texts{"NODE_UNREACHABLE"});
    CHECK(a.tracker.for_public(a.present()).at(0).detail.empty());
    CHECK(codes_of(a.tracker.lasting()) == texts{"NODE_UNREACHABLE"});
    b.is_reachable = true;
    CHECK(a.for_operators().empty()); // at once
    a.run_for(2s);
    CHECK(a.tracker.lasting().empty());
  }
  CHECK(a.log == texts{"+NODE_UNREACHABLE"});
  a.run_for(60s);
  CHECK(a.log == texts{"+NODE_UNREACHABLE", "-NODE_UNREACHABLE"});
}

TEST_CASE("over time: a link that is still being opened is not broken", "[diagnosis]") {
  observer a;
  a.seen.cluster.nodes[1].connected->erase(3);
  a.run_for(4s);
  CHECK(a.for_operators().empty());
  a.run_for(2s);
  CHECK(a.for_operators() == texts{"LINK_BROKEN"});
  CHECK(a.for_public() == texts{"LINK_BROKEN"});
}

TEST_CASE("over time: a node's own faults show at once, and only it logs what it reports", "[diagnosis]") {
  observer a;
  a.seen.cluster.nodes[0].is_memory_full = true;
  auto& b = a.seen.cluster.nodes[1];
  add(b.reported, code::clock_wrong, "this node's clock is wrong").node = "b";
  add(b.reported, code::certificate_not_loaded, "no key").node = "b"; // b has waited for the delay
  b.version = "2";
  a.seen.cluster.nodes[2].version = "1";
  CHECK(a.for_operators() == texts{"MEMORY_FULL", "CLOCK_WRONG", "CERTIFICATE_NOT_LOADED", "VERSIONS_DIFFER"});
  CHECK(a.for_public() == texts{"MEMORY_FULL"});
  a.run_for(60s);
  CHECK(a.for_public() == texts{"MEMORY_FULL"});
  CHECK(a.log == texts{"+MEMORY_FULL", "+VERSIONS_DIFFER"});
}

TEST_CASE("over time: a replica has stalled if it has entries to apply and applies none", "[diagnosis]") {
  observer a;
  auto& partition = a.seen.cluster.partitions[1];
  auto& on_c = partition.replicas[2];
  a.run_for(60s);
  CHECK(a.for_operators().empty()); // idle

  SECTION("even one entry behind, until it moves") {
    on_c.applied = 49;
    a.run_for(14s);
    CHECK(a.for_operators().empty());
    a.run_for(2s);
    REQUIRE(a.for_operators() == texts{"REPLICA_STALLED"});
    CHECK(a.present().front().message == "node c makes no progress in partition 1");
    on_c.applied = 50;
    CHECK(a.for_operators().empty());
  }
  SECTION("not while it is slow") {
    for (on_c.applied = 1; on_c.applied < 20; ++on_c.applied)
      a.run_for(10s);
    CHECK(a.log.empty());
  }
  SECTION("a leader that cannot commit") {
    partition.last = 51;
    a.run_for(16s);
    CHECK(a.for_operators() == texts(3, "REPLICA_STALLED"));
  }
  SECTION("the time without a leader does not count") {
    on_c.applied = 49;
    partition.leader = 0;
    a.run_for(60s);
    partition.leader = 1;
    a.run_for(1s);
    CHECK(a.for_operators().empty());
  }
  SECTION("the transfer of a checkpoint may take longer") {
    on_c.applied = 0;
    partition.first = 40;
    a.run_for(transfer_stall_max - 1s);
    CHECK(a.for_operators().empty());
    a.run_for(2s);
    CHECK(a.for_operators() == texts{"REPLICA_STALLED"});
  }
}

TEST_CASE("over time: a debounced condition must hold without interruption", "[diagnosis]") {
  debouncer condition{2s};
  CHECK_FALSE(condition.step(true, 5s)); // it may have begun just now
  CHECK_FALSE(condition.step(true, 1s));
  CHECK_FALSE(condition.step(false, 1s));
  CHECK_FALSE(condition.step(true, 1s));
  CHECK(condition.step(true, 2s));
  CHECK_FALSE(condition.step(false, 0s));
}

} // namespace over_time_test
