// Which nodes may lead, and which cannot serve because of a broken link.
#include "control/policy/fixture.hpp"
#include "services/control/policy/connectivity.hpp"
#include "services/control/policy/fitness.hpp"

#include <catch2/catch.hpp>

namespace fitness_test {

using namespace control_fixture;

namespace {

fault_counts fewest_faults(const cluster_view& view) {
  auto all = assess(view).candidates;
  return std::ranges::min_element(all, {}, [](const auto& candidate) { return candidate.second; })->second;
}

/// The fittest candidates.
std::set<node_id> eligible(const observation& seen) {
  std::set<node_id> fittest;
  for (const auto& [node, faults] : assess(seen.cluster).candidates)
    if (!deciding_fault(faults, fewest_faults(seen.cluster)))
      fittest.insert(node);
  return fittest;
}

/// The faults that the node finds in itself, and of which the fittest candidate has fewer.
std::vector<fault> why_unfit(cluster_view view, node_id node) {
  auto fewest = fewest_faults(view);
  view.self = node;
  auto own = assess(view).own;
  std::vector<fault> reasons;
  for (std::size_t kind = 0; kind < fault_count; ++kind)
    if (own[kind] > fewest[kind])
      reasons.push_back(static_cast<fault>(kind));
  return reasons;
}

} // namespace

TEST_CASE("fitness: only healthy active members are eligible", "[control][fitness]") {
  auto seen = healthy(3, 1);
  CHECK(eligible(seen) == nodes({1, 2, 3}));
  std::vector<fault> reasons;
  SECTION("no connection to it") {
    seen.cluster.nodes[{3}].connected = false;
  }
  SECTION("no connection from it") {
    seen.cluster.nodes[{3}].report_age = report_lifetime;
  }
  SECTION("draining") {
    set_state(seen.cluster, 3, domain::node_state::draining);
    reasons = {fault::draining};
  }
  SECTION("a full disk and a wrong clock") {
    report_of(seen, 3).disk_full = true;
    health_of(seen, 3).is_clock_wrong = true;
    reasons = {fault::wrong_clock, fault::disk_full};
  }
  SECTION("no payment provider") {
    report_of(seen, 3).provider_away = true;
    reasons = {fault::provider_away};
  }
  SECTION("another payment provider") {
    health_of(seen, 3).payments_suspended = true;
    health_of(seen, 3).settings_differ = true;
    reasons = {fault::payments_suspended, fault::other_settings};
  }
  CHECK(eligible(seen) == nodes({1, 2}));
  CHECK(why_unfit(seen.cluster, {3}) == reasons);
  CHECK(why_unfit(seen.cluster, {1}).empty());
  CHECK(why_not_transfer(seen.cluster, {1}, {3}).has_value() == !reasons.empty());
}

TEST_CASE("fitness: a fault that all nodes share excludes none", "[control][fitness]") {
  auto seen = healthy(3, 1);
  for (std::uint32_t n = 1; n <= 3; ++n)
    report_of(seen, n).provider_away = true;
  CHECK(eligible(seen) == nodes({1, 2, 3}));
  CHECK(why_unfit(seen.cluster, {1}).empty());
  CHECK_FALSE(is_provider_away_here_only(seen.cluster));
  SECTION("and does not hide another fault") {
    report_of(seen, 2).disk_full = true;
    CHECK(why_unfit(seen.cluster, {2}) == std::vector<fault>{fault::disk_full});
  }
  SECTION("until one node recovers") {
    report_of(seen, 2).provider_away = false;
    health_of(seen, 2).provider_answers = true;
    CHECK(eligible(seen) == nodes({2}));
    CHECK(is_provider_away_here_only(seen.cluster));
  }
}

TEST_CASE("fitness: a broken link excludes both of its ends", "[control][fitness]") {
  auto seen = healthy(4, 1);
  break_link(seen, 3, 4);
  SECTION("between members") {
    CHECK(why_unfit(seen.cluster, {4}) == std::vector<fault>{fault::broken_links});
  }
  SECTION("to a bridge") {
    edit_catalogue(seen.cluster, [](auto& c) { c.nodes.at(3).role = domain::node_role::bridge; });
  }
  CHECK(eligible(seen) == nodes({1, 2}));
}

TEST_CASE("fitness: a node that is down is nobody's broken link", "[control][fitness]") {
  auto seen = healthy(3, 1);
  break_link(seen, 1, 3);
  break_link(seen, 2, 3);
  CHECK(assess(seen.cluster).own == fault_counts{});
  CHECK(eligible(seen) == nodes({1, 2}));
}

TEST_CASE("connectivity: a partition is out of reach while its leader is behind a broken link", "[control][fitness]") {
  using list = std::vector<partition_id>;
  auto seen = healthy(3, 3);
  set_leader(seen, 1, 2, 2);
  set_leader(seen, 2, 3, 2);
  CHECK(partitions_behind_broken_links(seen.cluster).empty());
  break_link(seen, 1, 3);
  list expected{partition_id{2}};
  SECTION("in both directions") {}
  SECTION("the leader's reports arrive, but requests do not reach it") {
    seen.cluster.nodes[{3}].report_age = {};
  }
  SECTION("this node never learned who leads") {
    seen.cluster.leaders[2] = {};
  }
  SECTION("the leader has handed over") {
    set_leader(seen, 2, 2, 3);
    expected.clear();
  }
  SECTION("the leader is down, so no other node could serve it either") {
    break_link(seen, 2, 3);
    expected.clear();
  }
  CHECK(partitions_behind_broken_links(seen.cluster) == expected);
}

} // namespace fitness_test
