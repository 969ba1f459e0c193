// The comparison of settings, and when a node may call or must probe its payment provider.
#include "control/policy/fixture.hpp"
#include "services/control/policy/fitness.hpp"
#include "services/control/policy/provider_guard.hpp"
#include "services/control/policy/shared_settings.hpp"

#include <catch2/catch.hpp>

namespace provider_guard_test {

using namespace control_fixture;
using namespace std::chrono_literals;

namespace {

/// One letter for each node's provider, from node 1. '?': it has not reported.
observation with_providers(std::string_view letters) {
  auto seen = healthy(static_cast<std::uint32_t>(letters.size()), 1);
  for (std::uint32_t n = 1; n <= letters.size(); ++n) {
    if (letters[n - 1] == '?')
      seen.cluster.nodes[{n}] = {};
    else
      health_of(seen, n).settings[std::string{provider_setting}] = letters.substr(n - 1, 1);
  }
  return seen;
}

struct guarded_node {
  provider_guard guard;
  settings_verdict verdict;

  bool may_pay(const observation& seen) {
    for (const auto& a : only<apply_settings_verdict>(step(guard, seen)))
      verdict = a.value;
    return !verdict.payments_suspended;
  }
};

} // namespace

TEST_CASE("shared_settings: only members outvote a value", "[control][settings]") {
  auto seen = with_providers("aba");
  auto expected = agreement::outvoted;
  SECTION("a member that has stopped keeps its vote") {
    seen.cluster.nodes[{3}].report_age = 1h;
  }
  SECTION("a bridge has no vote") {
    edit_catalogue(seen.cluster, [](auto& c) { c.nodes.at(2).role = domain::node_role::bridge; });
    expected = agreement::confirmed;
  }
  SECTION("nor has a removed node") {
    set_state(seen.cluster, 3, domain::node_state::removed);
    expected = agreement::confirmed;
  }
  CHECK(agreement_on(seen.cluster, std::string{provider_setting}, "b") == expected);
}

TEST_CASE("provider_guard: a node pays once no other provider can have more members", "[control][settings]") {
  for (const char* letters : {"a", "aaa", "aa?", "aab", "abc", "aaa??"}) {
    CAPTURE(letters);
    CHECK(guarded_node{}.may_pay(with_providers(letters)));
  }
  for (const char* letters : {"a??", "ab?", "abb", "aa???", "aab??"}) {
    CAPTURE(letters);
    CHECK_FALSE(guarded_node{}.may_pay(with_providers(letters)));
  }
}

TEST_CASE("provider_guard: members that are down delay payments only briefly", "[control][settings]") {
  guarded_node node;
  auto seen = with_providers("aa???");
  report_of(seen, 1).serving = false; // it cannot be ready while its payments are suspended
  CHECK_FALSE(node.may_pay(seen));
  seen.now += report_lifetime;
  CHECK(node.may_pay(seen));
  SECTION("a member has connected, and not reported yet") {
    seen.cluster.nodes[{3}].connected = true;
  }
  SECTION("a member reports another provider") {
    seen.cluster = with_providers("aab??").cluster;
  }
  CHECK_FALSE(node.may_pay(seen));
}

TEST_CASE("provider_guard: in a rolling change, payments follow the majority", "[control][settings]") {
  guarded_node first;
  guarded_node last;
  CHECK_FALSE(first.may_pay(with_providers("baa")));
  CHECK(first.verdict.settings_differ);
  CHECK(last.may_pay(with_providers("aba")));
  // The second node has restarted and connected, and its report is on its way.
  CHECK_FALSE(first.may_pay(with_providers("b?a")));
  CHECK(last.may_pay(with_providers("ab?")));
  CHECK(first.may_pay(with_providers("bba")));
  CHECK_FALSE(last.may_pay(with_providers("abb")));
}

TEST_CASE("provider_guard: another setting that differs does not stop payments", "[control][settings]") {
  auto seen = with_providers("aaa");
  for (std::uint32_t n = 1; n <= 3; ++n)
    health_of(seen, n).settings["feed-retention"] = n == 1 ? "60" : "3600";
  guarded_node node;
  CHECK(node.may_pay(seen));
  CHECK(node.verdict.settings_differ);
}

TEST_CASE("provider_guard: a member probes the provider while another node misses it", "[control][settings]") {
  provider_guard guard;
  auto seen = with_providers("aaa");
  CHECK(only<probe_provider>(step(guard, seen)).empty());
  report_of(seen, 2).provider_away = true;
  CHECK(only<probe_provider>(step(guard, seen)).at(0).is_wanted);
  seen.cluster.nodes[{2}].report_age = report_lifetime;
  CHECK_FALSE(only<probe_provider>(step(guard, seen)).at(0).is_wanted);
}

TEST_CASE("provider_guard: a named account is suspended alone", "[control][settings]") {
  provider_guard guard;
  auto seen = with_providers("aaa");
  for (std::uint32_t n = 1; n <= 3; ++n)
    health_of(seen, n).settings.insert({{"payment.eu", "stripe live"}, {"payment.kr", "toss live"}});
  auto& own = health_of(seen, 1).settings;
  std::set<std::string> allowed{"eu", "kr"};
  SECTION("for another mode") {
    own["payment.eu"] = "stripe test";
    allowed = {"kr"};
  }
  SECTION("for a key of another account at the provider") {
    own["payment.eu.id"] = "acct_1";
    health_of(seen, 2).settings["payment.eu.id"] = health_of(seen, 3).settings["payment.eu.id"] = "acct_2";
    allowed = {"kr"};
  }
  SECTION("not for an owner that the others do not know, nor for other limits") {
    own["payment.eu.id"] = "acct_1";
    own["payment.eu.limits"] = "1";
    health_of(seen, 2).settings["payment.eu.limits"] = health_of(seen, 3).settings["payment.eu.limits"] = "2";
  }
  auto out = step(guard, seen);
  CHECK(only<apply_account_verdict>(out).at(0).allowed == allowed);
  CHECK_FALSE(only<apply_settings_verdict>(out).at(0).value.payments_suspended);
}

TEST_CASE("provider_guard: a member probes only the account that fails elsewhere", "[control][settings]") {
  provider_guard guard;
  auto seen = with_providers("aaa");
  health_of(seen, 2).accounts = {{"eu", {.fails = true}}, {"kr", {.works = true}}};
  auto out = step(guard, seen);
  CHECK(only<apply_account_verdict>(out).at(0).probed == std::set<std::string>{"eu"});
  CHECK(only<probe_provider>(out).empty());
}

TEST_CASE("fitness: a node stays ready without an account, unless that takes cards", "[control][settings]") {
  auto seen = with_providers("aaa");
  health_of(seen, 1).accounts["eu"].fails = true;
  health_of(seen, 2).accounts["eu"].works = true;
  CHECK_FALSE(is_provider_away_here_only(seen.cluster));
  health_of(seen, 1).accounts["eu"].takes_cards = true;
  CHECK(is_provider_away_here_only(seen.cluster));
}

} // namespace provider_guard_test
