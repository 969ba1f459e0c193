// Which findings follow from which observations. tests/tools/cluster_text_test.cpp covers the rules that sluicectl also
// applies to older nodes.
#include "diagnosis/fixture.hpp"
#include "platform/diagnosis/diagnose.hpp"
#include "platform/diagnosis/finding_json.hpp"
#include "support/source_tree.hpp"

#include <catch2/catch.hpp>

#include <fstream>
#include <set>

namespace diagnose_test {

using namespace sluice;
using namespace sluice::diagnosis;
using namespace std::chrono_literals;
using Catch::Contains;
using test::codes_of;
using test::healthy_observation;

namespace {

using texts = std::vector<std::string>;

texts reasons(const observation& o) {
  texts all;
  for (const auto& f : diagnose_readiness(o.readiness)) {
    CHECK(f.blocks_readiness);
    CHECK(f.node == "a");
    all.push_back(f.message);
  }
  return all;
}

finding only_finding(const observation& o) {
  auto all = diagnose(o);
  CAPTURE(codes_of(all));
  REQUIRE(all.size() == 1);
  return all.front();
}

} // namespace

TEST_CASE("runbook: it has one section for each code, with the code's severity and scope", "[diagnosis]") {
  std::ifstream runbook{test::source_tree() / "docs/reference/runbook.md"};
  REQUIRE(runbook.is_open());
  std::multiset<std::string> sections;
  for (std::string line; std::getline(runbook, line);) {
    if (!line.starts_with("### "))
      continue;
    const auto* info = find_code(line.substr(4));
    CAPTURE(line);
    REQUIRE(info != nullptr);
    sections.emplace(info->name);
    runbook >> std::ws;
    std::getline(runbook, line);
    CHECK(line == "`" + std::string{name_of(info->severity)} + "`, `" + std::string{name_of(info->scope)} + "`" +
                      (info->blocks_readiness ? ", not ready" : ""));
  }
  for (const auto& info : all_codes()) {
    CAPTURE(info.name);
    CHECK(sections.count(std::string{info.name}) == 1);
  }
}

TEST_CASE("cluster: a backup must have every partition", "[diagnosis]") {
  auto o = healthy_observation();
  o.cluster.replication = 1;
  o.cluster.partitions[0].voters = {1};
  o.cluster.partitions[1].voters = {2};
  auto is_incomplete = [&] { return std::ranges::count(codes_of(diagnose(o)), "BACKUP_INCOMPLETE") == 1; };
  o.cluster.nodes[0].backup_destination = "/mnt/backup";
  CHECK_FALSE(is_incomplete()); // b does not say
  o.cluster.nodes[1].backup_destination = "";
  CHECK(is_incomplete());
  o.cluster.nodes[0].backup_destination = "";
  CHECK_FALSE(is_incomplete());
}

TEST_CASE("cluster: without a majority, no finding advises a command that would be refused", "[diagnosis]") {
  auto o = healthy_observation();
  o.cluster.nodes[1].is_reachable = o.cluster.nodes[2].is_reachable = false;
  o.cluster.nodes[2].is_draining = true;
  for (auto& p : o.cluster.partitions)
    p.leader = 0;
  auto all = diagnose_cluster(o.cluster);
  CHECK(std::ranges::count(codes_of(all), "TOO_FEW_MEMBERS") == 1);
  for (const auto& f : all)
    if (f.fix.find("sluicectl") != std::string::npos)
      CHECK_THAT(f.fix, Contains("cluster recover") || Catch::StartsWith("first bring back a majority"));
}

TEST_CASE("readiness: a node lists everything it still lacks", "[diagnosis]") {
  auto o = healthy_observation();
  CHECK(diagnose(o).empty());
  o.readiness.are_replicas_starting = o.readiness.is_stopping = o.readiness.is_comparing_clocks = true;
  o.readiness.has_leader[1] = false;
  o.readiness.unloaded_events = {{"gala", 0}};
  CHECK(reasons(o) == texts{"the node is stopping", "partitions are starting", "partition 1 has no leader",
                            "event gala is not loaded yet", "this node is comparing its time with the other nodes"});
  o.readiness.is_removed = true;
  o.cluster.nodes[1].is_reachable = false;
  CHECK(only_finding(o).code == "NODE_REMOVED");
}

TEST_CASE("readiness: a node without keys says what it waits for", "[diagnosis]") {
  auto o = healthy_observation();
  o.readiness.has_keys = false;
  CHECK(reasons(o) == texts{"the cluster's shared keys have not arrived yet"});
  o.readiness.is_first_start = true;
  CHECK(reasons(o) == texts{"the cluster is not founded yet"});
  o.readiness.awaits_comparison = true;
  CHECK(reasons(o) == texts{"sales are being compared with the payment provider"});
  CHECK(is_loaded(o.readiness)); // so the comparison can begin
}

TEST_CASE("readiness: a partition that stays leaderless blocks it only if all do", "[diagnosis]") {
  auto o = healthy_observation();
  o.readiness.has_leader[1] = false;
  o.readiness.unloaded_events = {{"gala", 1}};
  CHECK_FALSE(is_loaded(o.readiness));
  o.readiness.leaderless = {1};
  CHECK(reasons(o).empty());
  CHECK(is_loaded(o.readiness));
  o.readiness.leaderless = {0, 1};
  CHECK(reasons(o) == texts{"partition 0 has no leader, nor has partition 1"});
}

TEST_CASE("readiness: an event that loads later does not take a serving node out of service", "[diagnosis]") {
  auto o = healthy_observation();
  o.readiness.unloaded_events = {{"gala", 0}};
  CHECK(reasons(o).size() == 1);
  o.readiness.has_served = true;
  CHECK(reasons(o).empty());
}

TEST_CASE("readiness: a lone node names the peers that it waits for", "[diagnosis]") {
  auto o = healthy_observation();
  o.cluster = {}; // it has no catalogue
  o.readiness.unconnected_peers = {"b", "c"};
  CHECK(diagnose(o).empty());
  o.readiness.has_leader = {false, false};
  CHECK(codes_of(diagnose(o)) == texts{"WAITING_FOR_PEERS", "WAITING_FOR_LEADER"});
  CHECK_THAT(reasons(o).at(0), Contains("waits for nodes b, c"));
  o.readiness.peer_address = "10.0.0.9:7080";
  o.readiness.connection_errors = "b: connection refused";
  CHECK_THAT(diagnose(o).at(0).fix, Contains("--peer-address 10.0.0.9:7080"));
  CHECK(diagnose(o).at(0).detail == "b: connection refused");
  o.readiness.connection_errors = "b: certificate verify failed";
  CHECK_THAT(diagnose(o).at(0).fix, Contains("the cluster's CA") && !Contains("recover"));
}

TEST_CASE("diagnosis: an unfinished replacement of the CA is reported", "[diagnosis]") {
  auto o = healthy_observation();
  o.node.is_ca_renewal_unfinished = true;
  CHECK(codes_of(diagnose(o)) == texts{"SETTINGS_NOT_APPLIED"});
  CHECK_THAT(diagnose(o).at(0).fix, Contains("cluster renew-ca"));
}

TEST_CASE("readiness: a node that is cut off is not ready", "[diagnosis]") {
  auto o = healthy_observation();
  o.readiness.cut_off = {1};
  o.readiness.unconnected_peers = {"b"};
  CHECK(reasons(o) == texts{"this node is cut off from the leader of partition 1, and has no connection to node b"});
}

TEST_CASE("readiness: a node that cannot take payments is not ready, unless no node can", "[diagnosis]") {
  auto o = healthy_observation();
  o.cluster.nodes[0].provider_away_since = "noon";
  CHECK(only_finding(o).code == "PROVIDER_UNREACHABLE");
  CHECK(reasons(o).empty());
  o.readiness.is_cut_off_from_provider = o.readiness.are_payments_suspended = true;
  CHECK(codes_of(diagnose_readiness(o.readiness)) == texts{"PAYMENTS_SUSPENDED", "PROVIDER_CUT_OFF"});
}

TEST_CASE("findings: no election is promised if too few replicas may vote", "[diagnosis]") {
  auto o = healthy_observation();
  auto& partition = o.cluster.partitions[0];
  partition.leader = 0;
  partition.events = {"gala"};
  partition.replicas[0].is_rejoining = true;
  CHECK_THAT(public_text(diagnose(o).at(0)), Contains("events (gala)") && Contains("an election"));
  partition.replicas[1].is_rejoining = true;
  CHECK_THAT(public_text(diagnose(o).at(0)), Contains("2 voters of 3 cannot vote") && Contains("cluster recover"));
}

TEST_CASE("findings: only a clock that is known to be wrong blocks readiness", "[diagnosis]") {
  auto o = healthy_observation();
  o.readiness.clock_error = -119'960ms;
  CHECK(reasons(o) == texts{"this node's clock is 120.0 s behind the other nodes' clocks"});
  o.readiness.clock_error = 3'240ms;
  CHECK_THAT(reasons(o).at(0), Contains("3.2 s ahead of"));
  o.readiness.clock_error = 0ms;
  o.node.clock_jump = o.node.clock_dispute = 60s;
  o.node.future_partitions = {1};
  CHECK(codes_of(diagnose(o)) == texts{"CLOCK_JUMPED", "CLOCKS_DIFFER", "LOG_TIME_AHEAD"});
  CHECK(reasons(o).empty());
}

TEST_CASE("findings: certificates", "[diagnosis]") {
  auto o = healthy_observation();
  o.node.certificates = {{.file = "ca.crt", .expires = o.node.now + certificate_notice, .name = "/CN=root"}};
  CHECK(diagnose(o).empty());
  o.node.now += 1ms;
  CHECK(only_finding(o).code == "CERTIFICATE_EXPIRING");
  CHECK(only_finding(o).subject == "ca.crt");
  CHECK_THAT(operator_text(only_finding(o)), Catch::StartsWith("node a: ") && Contains("/CN=root"));
  o.node.now += certificate_notice;
  CHECK(only_finding(o).code == "CERTIFICATE_EXPIRED");
  o.node.certificates[0].load_error = "no key";
  CHECK(codes_of(diagnose(o)) == texts{"CERTIFICATE_NOT_LOADED", "CERTIFICATE_EXPIRED"});
}

TEST_CASE("findings: refused connections name the limit to raise", "[diagnosis]") {
  auto o = healthy_observation();
  o.node.connections = {.limit = 256, .reached_limit = true};
  CHECK(only_finding(o).code == "DESCRIPTOR_LIMIT_REACHED");
  o.node.connections.is_limit_configured = true;
  CHECK_THAT(only_finding(o).fix, Contains("--max-connections"));
  o.node.connections = {.limit = 256, .is_limit_configured = true, .lacked_descriptors = true};
  CHECK_THAT(only_finding(o).fix, Contains("LimitNOFILE"));
  o.node.connections = {.limit = 256, .dropped_handshakes = true};
  CHECK(only_finding(o).code == "HANDSHAKES_DROPPED");
}

TEST_CASE("findings: a rolled-back node and a rejected peer", "[diagnosis]") {
  auto o = healthy_observation();
  o.node.rolled_back_partitions = {0, 1};
  CHECK_THAT(only_finding(o).message, Contains("does not vote in partitions 0, 1"));
  o.node.rolled_back_partitions.clear();
  o.node.rejected_peers = {"'d': it belongs to another cluster"};
  CHECK(only_finding(o).code == "PEER_REJECTED");
  CHECK(only_finding(o).subject == "'d'");
}

TEST_CASE("findings: a link is broken if both of its nodes run", "[diagnosis]") {
  auto o = healthy_observation();
  auto& nodes = o.cluster.nodes;

  SECTION("between two other nodes, even if only one of them notices") {
    nodes[1].connected->erase(3);
    CHECK(only_finding(o).subject == "link b c");
    CHECK_THAT(public_text(only_finding(o)), !Contains("10.0.0"));
  }
  SECTION("to a node that only a third one reaches") {
    nodes[0].connected->erase(3);
    nodes[2].connected.reset();
    nodes[2].is_reachable = false;
    CHECK(codes_of(diagnose(o)) == texts{"NODE_UNREACHABLE", "LINK_BROKEN"});
    nodes[1].connected->erase(3); // no one does
    CHECK(only_finding(o).code == "NODE_UNREACHABLE");
  }
}

TEST_CASE("readiness: a node with a wrong clock has started, but one without keys has not", "[diagnosis]") {
  auto o = healthy_observation().readiness;
  o.has_served = false;
  o.clock_error = 5s;
  CHECK_FALSE(diagnose_readiness(o).empty());
  CHECK(has_started(o));
  o.has_keys = false;
  CHECK_FALSE(has_started(o));
}

TEST_CASE("findings: each problem of a payment account has its own code", "[diagnosis]") {
  auto o = healthy_observation();
  for (auto& n : o.cluster.nodes)
    n.accounts = {{.name = "shop", .events = "event gala", .key_fingerprint = "01"}};
  CHECK(diagnose(o).empty());
  auto& account = o.cluster.nodes[1].accounts[0];
  auto expect = [&o](const char* name, const char* text, bool fails_status) {
    auto found = only_finding(o);
    CHECK(found.code == name);
    CHECK_THAT(public_text(found), Contains(text) && Contains("shop") && !Contains("private"));
    CHECK(is_cluster_problem(found) == fails_status);
  };
  SECTION("a refused key") {
    account.key_refused_since = "noon";
    account.refusal = "private";
    expect("PAYMENT_KEY_REFUSED", "key refused on node b", true);
  }
  SECTION("refused calls") {
    account.refused_calls = {{"new payments", "private", "noon"}};
    expect("PAYMENT_CALLS_REFUSED", "new payments are refused on node b", false);
    CHECK_THAT(only_finding(o).detail, Contains("private"));
  }
  SECTION("an unreachable provider") {
    account.unreachable_since = "noon";
    account.failure = "private";
    expect("PROVIDER_UNREACHABLE", "has not answered node b", true);
  }
  SECTION("a missing account") {
    account = {.name = "shop", .events = "event gala", .is_missing = true};
    expect("PAYMENT_ACCOUNT_MISSING", "event gala", false);
  }
  SECTION("no public URL") {
    account.lacks_public_url = true;
    expect("PUBLIC_URL_MISSING", "event gala", false);
  }
  SECTION("a broken secret file") {
    account.secret_error = "private";
    expect("PAYMENT_SECRET_NOT_LOADED", "previous secrets", false);
  }
  SECTION("VAT for exempt tickets") {
    account.ignores_tax_free = true;
    expect("TAX_FREE_IGNORED", "tax-exempt", false);
  }
  SECTION("a rejected webhook, which anybody can cause") {
    account.webhook_problem = "the signature is wrong";
    expect("PAYMENT_WEBHOOK_REJECTED", "the signature is wrong", false);
  }
  SECTION("different keys, unless the provider says whose they are") {
    account.key_fingerprint = "02";
    expect("PAYMENT_KEYS_DIFFER", "different keys", false);
    for (auto& n : o.cluster.nodes)
      n.settings["payment.shop.id"] = "private-1";
    CHECK(diagnose(o).empty());
    o.cluster.nodes[1].settings["payment.shop.id"] = "private-2";
    expect("PROVIDER_DIFFERS", "the owner of the key", true);
  }
}

TEST_CASE("findings: money owed, and a restored sale that waits", "[diagnosis]") {
  auto o = healthy_observation();
  o.sales = {{.id = "gala", .refunds_failed = 2}};
  CHECK(only_finding(o).code == "MONEY_OWED");
  CHECK_THAT(public_text(only_finding(o)), Contains("2 refunds") && Contains("sluicectl refund list gala --owed"));
  o.sales = {{.id = "gala", .has_mismatches = true, .has_stopped_blocks = true, .awaits_list = true}};
  CHECK(only_finding(o).code == "SALE_RESTORED");
}

TEST_CASE("findings: settings that differ name the minority, and keep their values from the public", "[diagnosis]") {
  auto o = healthy_observation();
  auto& nodes = o.cluster.nodes;
  for (auto& n : nodes)
    n.settings = {{"payment-provider", "live:80"}, {"webhook-allow", ""}};
  nodes[1].settings.erase("webhook-allow"); // a bridge
  CHECK(diagnose(o).empty());

  SECTION("the payment provider") {
    nodes[0].settings["payment-provider"] = "test:80";
    auto found = only_finding(o);
    CHECK(found.code == "PROVIDER_DIFFERS");
    CHECK(is_cluster_problem(found));
    CHECK_THAT(public_text(found), Contains("on node a differs from that on b, c") && !Contains(":80"));
    CHECK(found.detail == "b, c: live:80; a: test:80");
  }
  SECTION("any other setting does not hold up a rolling restart") {
    nodes[2].settings["webhook-allow"] = "shop";
    CHECK(only_finding(o).code == "SETTING_DIFFERS");
    CHECK_FALSE(is_cluster_problem(only_finding(o)));
  }
}

TEST_CASE("findings: sales and consumers", "[diagnosis]") {
  auto o = healthy_observation();
  o.sales = {{.id = "gala", .warm_up_failure = "no provider"}};
  auto& sale = o.sales.front();
  CHECK(diagnose(o).empty()); // the sale has opened anyway

  SECTION("a failed warm-up before the opening") {
    sale.is_before_opening = true;
    CHECK(only_finding(o).message == "event gala failed its warm-up: no provider");
    sale.requires_warm_up = true;
    CHECK_THAT(only_finding(o).fix, Contains("sluicectl event open gala"));
  }
  SECTION("stuck payments and mismatches") {
    sale.payments_stuck = 2;
    CHECK(only_finding(o).message == "event gala has 2 payments whose outcome is unknown");
    sale.payments_stuck = 0;
    sale.has_mismatches = sale.has_stopped_blocks = true;
    CHECK(only_finding(o).message == "event gala failed reconciliation, and blocks are off sale");
  }
  SECTION("a consumer") {
    o.consumer_warnings = {"webhook shop has dead letters"};
    CHECK(only_finding(o).subject == "webhook shop");
  }
}

TEST_CASE("findings: they survive JSON", "[diagnosis]") {
  auto o = healthy_observation();
  o.readiness.clock_error = 5s;
  o.cluster.partitions[1].leader = 0;
  o.cluster.nodes[1].is_draining = true;
  o.consumer_warnings = {"consumer \"books\" is behind"};
  auto all = diagnose(o);
  REQUIRE(all.size() == 5);
  auto parsed = json::parse_json(to_json(all));
  REQUIRE(parsed);
  CHECK(from_json(*parsed) == all);
}

TEST_CASE("diagnosis: damage and crashes are problems, and a finished repair is only reported", "[diagnosis]") {
  auto o = healthy_observation();
  o.node.store = {.damage = "/data/rocks/7.sst", .restarts = crashes_min - 1};
  CHECK(only_finding(o).code == "STORE_DAMAGED");
  CHECK(is_cluster_problem(only_finding(o)));
  CHECK_FALSE(public_text(only_finding(o)).contains("/data"));
  o.node.store = {.repaired_at = o.node.now - 10min};
  CHECK(only_finding(o).code == "STORE_REPAIRED");
  CHECK_FALSE(is_cluster_problem(only_finding(o)));
  o.node.now += 1h;
  o.node.store.restarts = crashes_min;
  CHECK(only_finding(o).code == "NODE_CRASHING");
  CHECK(is_cluster_problem(only_finding(o)));
}

TEST_CASE("diagnosis: a zone with most voters of a partition", "[diagnosis]") {
  auto o = healthy_observation();
  for (auto& n : o.cluster.nodes)
    n.zone = "east";
  CHECK(diagnose(o).empty());
  o.cluster.nodes[2].zone = "west";
  CHECK(only_finding(o).message == "the loss of zone east would stop partitions 0, 1");
  o.cluster.nodes[1].zone = "north";
  CHECK(diagnose(o).empty());
}

TEST_CASE("diagnosis: members that do not see each other's backup files", "[diagnosis]") {
  auto o = healthy_observation();
  for (auto& n : o.cluster.nodes) {
    n.backup_destination = "/backup";
    n.backup_began = n.backup_listed = o.node.now;
    n.backup_writers = {n.id};
  }
  CHECK(diagnose(o).empty()); // they have not looked again yet
  for (auto& n : o.cluster.nodes)
    n.backup_listed += 10s;
  CHECK(only_finding(o).code == "BACKUP_INCOMPLETE");
  for (auto& n : o.cluster.nodes)
    n.backup_writers = {1, 2, 3};
  CHECK(diagnose(o).empty());
}

} // namespace diagnose_test
