// Bootstrap, announcement, following the catalogue, and removal.
#include "control/policy/fixture.hpp"
#include "services/control/policy/membership.hpp"

#include <catch2/catch.hpp>

namespace membership_test {

using namespace control_fixture;
using namespace std::chrono_literals;

namespace {

observation before_bootstrap() {
  auto seen = healthy(1, 2);
  seen.cluster.catalogue = std::make_shared<const domain::catalogue_update>();
  return seen;
}

} // namespace

TEST_CASE("membership: the founder bootstraps once all partitions are ready", "[control][membership]") {
  membership m{{.founder = true}};
  auto seen = before_bootstrap();
  seen.replicas[0].last_event = {7};
  seen.replicas[1].last_event = {3};
  SECTION("not before they have reported") {
    seen.replicas.clear();
    CHECK(step(m, seen).empty());
  }
  SECTION("not while one has no leader") {
    seen.replicas[1].leading = false;
    CHECK(step(m, seen).empty());
  }
  SECTION("not while one has undelivered messages") {
    seen.replicas[1].outbox = 1;
    CHECK(step(m, seen).empty());
  }
  SECTION("once, and again only after a timeout") {
    auto proposed = only<propose_bootstrap>(step(m, seen));
    REQUIRE(proposed.size() == 1);
    CHECK(proposed[0].last_event == event_number{7});
    CHECK(step(m, seen).empty());
    m.on_bootstrap_reply(false);
    CHECK(only<propose_bootstrap>(step(m, seen)).size() == 1);
    m.on_bootstrap_reply(true);
    CHECK(step(m, seen).empty());
  }
}

TEST_CASE("membership: neither a joined node nor a restarted founder bootstraps", "[control][membership]") {
  membership joined{{.founder = false}};
  CHECK(step(joined, before_bootstrap()).empty());
  membership restarted{{.founder = true, .current = {"test", 1}}};
  CHECK(step(restarted, before_bootstrap()).empty());
}

TEST_CASE("membership: after a restore, the former cluster's catalogue is not followed", "[control][membership]") {
  membership m{{.founder = true, .founding_epoch = 2}};
  auto seen = healthy(3, 1);
  set_state(seen.cluster, 1, domain::node_state::removed);
  CHECK(step(m, seen).empty());
  seen.replicas[0].founding = 2;
  auto out = step(m, seen);
  CHECK(out.size() == 1);
  CHECK(only<propose_bootstrap>(out).size() == 1);
}

TEST_CASE("membership: the node stores what the catalogue says before it may be ready", "[control][membership]") {
  membership m{stored_membership{}};
  auto seen = healthy(3, 1);
  edit_catalogue(seen.cluster, [](auto& c) { c.feature_level = 4; });
  auto out = step(m, seen);
  REQUIRE(out.size() == 6);
  CHECK(std::get<store_founding>(out[0]).value == founding{"test", 1});
  CHECK(std::get<store_feature_level>(out[1]).level == 4);
  CHECK(std::get<refuse_nodes>(out[2]).removed.empty());
  CHECK(std::get<set_peers>(out[3]).peers ==
        std::vector<peer_entry>{{{2}, "node-2", "host-2:7000", 102}, {{3}, "node-3", "host-3:7000", 103}});
  CHECK(std::get<confirm_following>(out[4]).value == founding{"test", 1});
  CHECK(std::holds_alternative<propose_announcement>(out[5]));
  CHECK(step(m, seen).empty());

  SECTION("a change that concerns no node writes nothing to disk") {
    edit_catalogue(seen.cluster, [](auto& c) { c.events.emplace_back(); });
    out = step(m, seen);
    CHECK(only<store_founding>(out).empty());
    CHECK(only<store_feature_level>(out).empty());
    CHECK(only<set_peers>(out).empty());
  }
  SECTION("a removed node is disconnected and refused") {
    set_state(seen.cluster, 2, domain::node_state::removed);
    out = step(m, seen);
    CHECK(only<refuse_nodes>(out).at(0).removed == nodes({2}));
    CHECK(only<set_peers>(out).at(0).peers == std::vector<peer_entry>{{{3}, "node-3", "host-3:7000", 103}});
  }
  SECTION("the announcement is repeated until it is accepted") {
    m.on_announcement_reply(false);
    CHECK(only<propose_announcement>(step(m, seen)).size() == 1);
    m.on_announcement_reply(true);
    CHECK(step(m, seen).empty());
  }
}

TEST_CASE("membership: the node's own removal is stored once", "[control][membership]") {
  membership m{stored_membership{}};
  auto seen = healthy(3, 1);
  CHECK(only<store_removal>(step(m, seen)).empty());
  SECTION("from the catalogue") {
    set_state(seen.cluster, 1, domain::node_state::removed);
  }
  SECTION("from a peer, without a catalogue") {
    seen = before_bootstrap();
    seen.cluster.known_removed = true;
  }
  CHECK(only<store_removal>(step(m, seen)).size() == 1);
  CHECK(only<store_removal>(step(m, seen)).empty());
}

TEST_CASE("membership: a node is unresponsive if it is disconnected or silent", "[control][membership]") {
  auto view = healthy(5, 1).cluster;
  view.nodes[{2}].connected = false;
  view.nodes[{3}].report_age = report_lifetime;
  view.nodes[{4}].report_age = report_lifetime - 1ms;
  view.nodes[{5}].report.reset(); // has just connected
  for (std::uint32_t node = 1; node <= 5; ++node)
    CHECK(is_responsive(view, {node}) == (node != 2 && node != 3));
}

TEST_CASE("membership: a node may be removed only if every leader does without it", "[control][membership]") {
  auto seen = healthy(3, 2);
  CHECK_THAT(why_not_remove(seen.cluster, {3}), Catch::Contains("holds replicas of partitions 0, 1;"));
  for (auto& r : report_of(seen, 1).replicas)
    r.members.voters = nodes({1, 2});
  CHECK(why_not_remove(seen.cluster, {3}).empty());
  SECTION("a learner is a replica") {
    report_of(seen, 1).replicas[1].members.learners = nodes({3});
    CHECK_THAT(why_not_remove(seen.cluster, {3}), Catch::Contains("holds replicas of partitions 1;"));
  }
  SECTION("a partition without a leader may be on that node") {
    set_leader(seen, 1, 0, 2);
    CHECK_THAT(why_not_remove(seen.cluster, {3}), Catch::StartsWith("partitions 1 have no leader"));
  }
  SECTION("of two leaders, the one with the newer term counts, while its report is fresh") {
    report_of(seen, 2).replicas[0].leading = true;
    report_of(seen, 2).replicas[0].term = 2;
    CHECK_THAT(why_not_remove(seen.cluster, {3}), Catch::Contains("holds replicas of partitions 0;"));
    seen.cluster.nodes[{2}].report_age = report_lifetime;
    CHECK(why_not_remove(seen.cluster, {3}).empty());
  }
}

TEST_CASE("membership: a node announces itself again if the catalogue lists it elsewhere", "[control][membership]") {
  membership m{{.address = "host-1:7000"}};
  auto seen = healthy(3, 1);
  auto list_at = [&](const char* address) {
    edit_catalogue(seen.cluster, [&](auto& c) { c.nodes.at(0).peer_address = address; });
    return only<propose_announcement>(step(m, seen)).size();
  };
  CHECK(list_at("before-the-move:7000") == 1);
  CHECK(list_at("before-the-move:7000") == 0); // the first announcement is still on its way
  m.on_announcement_reply(true);
  CHECK(list_at("host-1:7000") == 0);
  CHECK(list_at("a-copy:7000") == 1);
  CHECK(step(m, seen).empty());
}

} // namespace membership_test
