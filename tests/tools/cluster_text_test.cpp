// What sluicectl makes of a node's account of its cluster.
#include "sluicectl/cluster/cluster_text.hpp"

#include "platform/diagnosis/diagnose.hpp"
#include "platform/diagnosis/finding_json.hpp"
#include "sluicectl/cli/fields.hpp"

#include <catch2/catch.hpp>

#include <algorithm>

namespace cluster_text_test {

using namespace sluice;
using namespace sluice::ctl;

namespace {

/// The part of a node's observation that its account shows.
diagnosis::cluster_observation observation_in(const json::document& cluster) {
  auto number = [](const json::document& of, const char* name) {
    return static_cast<std::uint32_t>(number_in(of, name));
  };
  diagnosis::cluster_observation o{.replication = number(cluster, "replication"),
                                   .feature_level = number(cluster, "featureLevel")};
  for (const auto& n : list_in(cluster, "nodes"))
    if (auto free = static_cast<std::uint64_t>(number_in(n, "diskFreeBytes")); text_in(n, "state") != "REMOVED")
      o.nodes.push_back({.id = number(n, "id"),
                         .name = text_in(n, "name"),
                         .address = text_in(n, "peerAddress"),
                         .version = text_in(n, "version"),
                         .is_draining = text_in(n, "state") == "DRAINING",
                         .is_reachable = flag_in(n, "reachable"),
                         .feature_level = number(n, "featureLevel"),
                         .disk_free = free,
                         .is_disk_low = free < disk_worth_telling,
                         .is_memory_full = flag_in(n, "memoryFull")});
  for (const auto& p : list_in(cluster, "partitions")) {
    auto& seen = o.partitions.emplace_back(diagnosis::partition_observation{.id = number(p, "id"),
                                                                            .leader = number(p, "leader"),
                                                                            .term = number(p, "term"),
                                                                            .applied = number(p, "index")});
    for (const auto& voter : list_in(p, "voters"))
      seen.voters.push_back(static_cast<std::uint32_t>(voter.integer));
    for (const auto& r : list_in(p, "replicas")) {
      seen.replicas.push_back({.node = number(r, "node"),
                               .is_learner = text_in(r, "kind") == "LEARNER",
                               .is_rejoining = flag_in(r, "rejoining"),
                               .is_halted = flag_in(r, "halted"),
                               .applied = number(r, "index"),
                               .lag = number(r, "lag")});
      if (p.find("voters") == nullptr && !seen.replicas.back().is_learner)
        seen.voters.push_back(number(r, "node"));
    }
  }
  return o;
}

/// Unless it has findings, it gets those that a node would report.
json::document json(const std::string& text) {
  auto parsed = json::parse_json(text);
  REQUIRE(parsed);
  if (parsed->find("findings") == nullptr)
    parsed->fields.push_back(
        {"findings", *json::parse_json(diagnosis::to_json(diagnosis::diagnose_cluster(observation_in(*parsed))))});
  return *parsed;
}

/// Three members that hold both partitions; words in it are exchanged to make it worse.
std::string healthy() {
  return R"({"clusterId":"sluice-1","epoch":2,"version":"1.0","replication":3,"featureLevel":8,
    "repairAfterSeconds":300,"nodes":[
    {"id":1,"name":"a","role":"MEMBER","state":"ACTIVE","peerAddress":"10.0.0.1:7070","httpAddress":"10.0.0.1:8080",
     "version":"1.0","reachable":true,"diskFreeBytes":53687091200},
    {"id":2,"name":"b","role":"MEMBER","state":"ACTIVE","peerAddress":"10.0.0.2:7070","httpAddress":"10.0.0.2:8080",
     "version":"1.0","reachable":true,"diskFreeBytes":53687091200},
    {"id":3,"name":"c","role":"MEMBER","state":"ACTIVE","peerAddress":"10.0.0.3:7070","httpAddress":"10.0.0.3:8080",
     "version":"1.0","reachable":true,"diskFreeBytes":53687091200},
    {"id":4,"name":"c","role":"MEMBER","state":"REMOVED","reachable":false}],
   "partitions":[
    {"id":0,"leader":1,"term":5,"index":20000,"replicas":[{"node":1,"kind":"VOTER","index":20000,"lag":0},
      {"node":2,"kind":"VOTER","index":19990,"lag":10},{"node":3,"kind":"VOTER","index":20000,"lag":0}]},
    {"id":1,"leader":2,"term":6,"index":300,"replicas":[{"node":1,"kind":"VOTER","index":300,"lag":0},
      {"node":2,"kind":"VOTER","index":300,"lag":0},{"node":3,"kind":"VOTER","index":300,"lag":0}]}]})";
}

std::string with(std::string text, const std::string& old, const std::string& now) {
  auto at = text.find(old);
  REQUIRE(at != std::string::npos);
  return text.replace(at, old.size(), now);
}

using lines = std::vector<std::string>;

const std::string b_up = R"("version":"1.0","reachable":true,"diskFreeBytes":53687091200},
    {"id":3)";

} // namespace

TEST_CASE("cluster status: of a healthy cluster there are tables, and nothing to tell", "[tools][cluster]") {
  auto d = json(healthy());
  CHECK(cluster_troubles(d).empty());
  CHECK(cluster_notes(d).empty());
  CHECK(cluster_lines(d) ==
        lines{"cluster      sluice-1, epoch 2", "version      1.0", "replication  3", "features     level 8",
              "repair       after 5 min", "",
              "NODE  ID  ROLE    STATE   REACHABLE  PEER ADDRESS   HTTP ADDRESS   VERSION  DISK FREE",
              "a      1  member  active  yes        10.0.0.1:7070  10.0.0.1:8080      1.0  50.0 GiB",
              "b      2  member  active  yes        10.0.0.2:7070  10.0.0.2:8080      1.0  50.0 GiB",
              "c      3  member  active  yes        10.0.0.3:7070  10.0.0.3:8080      1.0  50.0 GiB", "",
              "PARTITION  LEADER  TERM  INDEX  LAG  REPLICAS", "        0  a          5  20000   10  a, b, c",
              "        1  b          6    300    0  a, b, c"});
}

TEST_CASE("cluster status: what is wrong is said in words, with what to do", "[tools][cluster]") {
  SECTION("a node that is away") {
    auto d = json(with(healthy(), b_up, with(b_up, "true", "false")));
    CHECK(cluster_troubles(d) ==
          lines{"node b cannot be reached (10.0.0.2:7070): start it or check the network; if its disk is lost, "
                "replace it with: sluicectl cluster replace b"});
  }
  SECTION("a partition without a leader, while a majority is there") {
    auto d = json(with(healthy(), R"("leader":2)", R"("leader":0)"));
    CHECK(cluster_troubles(d) ==
          lines{"partition 1 has no leader, so its events are unavailable (term 6, index 300): an election should "
                "choose one within seconds"});
  }
  SECTION("since its voters' states differ") {
    auto text = with(healthy(), R"("leader":2)", R"("leader":0)");
    text = with(text, R"({"node":2,"kind":"VOTER","index":300,)",
                R"({"node":2,"halted":true,"kind":"VOTER","index":300,)");
    CHECK(cluster_troubles(json(text)) ==
          lines{"partition 1 has no leader, so its events are unavailable; its replicas have different data, and "
                "no majority agrees (term 6, index 300): restart its nodes; if this happens again, restore a backup"});
  }
  SECTION("or one replica's does, and the others go on") {
    auto text = with(healthy(), R"({"node":2,"kind":"VOTER","index":300,)",
                     R"({"node":2,"halted":true,"kind":"VOTER","index":300,)");
    CHECK(cluster_troubles(json(text)) ==
          lines{"node b has stopped its replica of partition 1, whose data differs from the other voters': "
                "restart that node"});
  }
  SECTION("and for want of one") {
    auto text = with(healthy(), R"("leader":2)", R"("leader":0)");
    text = with(text, R"("reachable":true)", R"("reachable":false)");
    text = with(text, R"("reachable":true)", R"("reachable":false)");
    auto told = cluster_troubles(json(text));
    REQUIRE(told.size() == 3);
    CHECK(told[2] ==
          "partition 1 has no leader, so its events are unavailable; it needs a majority of its 3 voters, and a, b "
          "cannot be reached (term 6, index 300): start them; if they are lost for good, see: sluicectl cluster "
          "recover --help");
  }
  SECTION("also when those that are away said nothing for a while") {
    auto text = with(healthy(), R"("leader":2,"term":6,"index":300,"replicas":[)",
                     R"("leader":0,"term":6,"index":300,"voters":[1,2,3],"replicas":[)");
    text = with(text, b_up, with(b_up, "true", "false"));
    text = with(text, R"("reachable":true)", R"("reachable":false)");
    text = with(text, R"({"node":2,"kind":"VOTER","index":300,"lag":0},)", "");
    auto told = cluster_troubles(json(text));
    REQUIRE(told.size() == 3); // and none about too few voters
    CHECK(told[2].find("it needs a majority of its 3 voters, and a, b cannot be reached") != std::string::npos);
    CHECK(cluster_lines(json(text)).back() == "        1  NONE       6    300    0  a, c, b (silent)");
    CHECK(held_by(json(text), "b") == 2);
  }
  SECTION("a replica far behind, if its node is there") {
    auto text = with(healthy(), R"("index":19990,"lag":10)", R"("index":5,"lag":19995)");
    CHECK(cluster_troubles(json(text)) ==
          lines{"node b is more than 10000 entries behind in partition 0: check its disk and network"});
    CHECK(cluster_troubles(json(with(text, b_up, with(b_up, "true", "false")))).size() == 1);
  }
  SECTION("a disk that fills up") {
    auto d = json(with(healthy(), "53687091200", "536870912"));
    CHECK(cluster_troubles(d) ==
          lines{"node a has 512 MiB left on its disk: free some space; the node stops when the disk is full"});
  }
  SECTION("too few nodes and copies") {
    auto text = with(healthy(), R"("replication":3)", R"("replication":5)");
    CHECK(
        cluster_troubles(json(text)) ==
        lines{
            "the cluster has 3 active members, but its replication factor is 5: add a node with: sluicectl "
            "cluster token, or lower the replication factor with: sluicectl cluster replication 3",
            "fewer than 5 voters hold partitions 0, 1: the cluster adds replicas by itself once it has enough members"});
  }
  SECTION("and nothing a node sends can steer the terminal") {
    auto d = json(with(healthy(), "10.0.0.1:7070", "\\u001b[2J"));
    for (const auto& line : cluster_lines(d))
      CHECK(line.find('\x1b') == std::string::npos);
  }
}

TEST_CASE("cluster status: what goes on is told, too", "[tools][cluster]") {
  SECTION("a drain, until there is nothing left to move") {
    auto text = with(healthy(), R"("name":"c","role":"MEMBER","state":"ACTIVE")",
                     R"("name":"c","role":"MEMBER","state":"DRAINING")");
    text = with(text, R"("replication":3)", R"("replication":1)");
    CHECK(held_by(json(text), "c") == 2);
    CHECK(cluster_notes(json(text)) ==
          lines{"node c is draining: it still holds 2 partitions",
                "more than 1 voter for partitions 0, 1: a replica has moved, and its old copy is removed soon"});
    for (int i = 0; i < 2; ++i)
      text = with(text, R"({"node":3,)", R"({"node":2,)");
    CHECK(held_by(json(text), "c") == 0);
    CHECK(cluster_notes(json(text)) ==
          lines{"node c is draining: it holds no partition and can be stopped: to use it again, run it and: "
                "sluicectl cluster activate c; to remove it: sluicectl cluster remove c",
                "more than 1 voter for partitions 0, 1: a replica has moved, and its old copy is removed soon"});
  }
  SECTION("an upgrade") {
    CHECK(cluster_notes(json(with(healthy(), b_up, with(b_up, "1.0", "1.1")))) ==
          lines{"the nodes run different versions: 1.0 on a, c; 1.1 on b"});
  }
  SECTION("a replica being filled, however far behind it is") {
    auto text = with(healthy(), R"({"node":3,"kind":"VOTER","index":20000,"lag":0})",
                     R"({"node":3,"kind":"LEARNER","index":0,"lag":20000})");
    CHECK(cluster_notes(json(text)) == lines{"node c is copying partition 0"});
    CHECK(
        cluster_troubles(json(text)) ==
        lines{"fewer than 3 voters hold partition 0: the cluster adds replicas by itself once it has enough members"});
  }
  SECTION("a replica that lost its log") {
    auto text = with(healthy(), R"({"node":2,"kind":"VOTER","index":300,)",
                     R"({"node":2,"rejoining":true,"kind":"VOTER","index":300,)");
    CHECK(cluster_notes(json(text)) ==
          lines{"node b is copying partition 1 again: it does not vote there until it has caught up"});
  }
}

TEST_CASE("cluster status: who has just come and said nothing yet is not well", "[tools][cluster]") {
  auto text = with(healthy(), R"({"id":1,"leader":2,)", R"({"id":1,"voters":[1,2,3],"leader":2,)");
  CHECK(cluster_troubles(json(text)).empty());
  text = with(text, R"({"node":2,"kind":"VOTER","index":300,"lag":0},)", "");
  CHECK(cluster_troubles(json(text)) ==
        lines{"node b has not reported its state of partition 1 yet: wait for it to finish starting"});
}

TEST_CASE("cluster status: a node without memory is told, and what to do", "[tools][cluster]") {
  auto told = cluster_troubles(json(with(healthy(), R"("name":"b","role")", R"("memoryFull":true,"name":"b","role")")));
  REQUIRE(told.size() == 1);
  CHECK(told[0].find("node b has used 95 % of its memory limit") == 0);
  CHECK(told[0].find("--memory-limit-mib") != std::string::npos);
}

TEST_CASE("cluster status: a level that all nodes support is a warning, which holds up no restart",
          "[tools][cluster]") {
  auto text = healthy();
  for (const char* name : {"a", "b", "c"}) {
    CHECK(sale_troubles(json(text)).empty());
    text = with(text, R"("name":")" + std::string{name} + R"(","role")",
                R"("featureLevel":9,"name":")" + std::string{name} + R"(","role")");
  }
  CHECK_THAT(sale_troubles(json(text)).at(0), Catch::Contains("sluicectl cluster activate-feature 9"));
  CHECK(cluster_troubles(json(text)).empty());
  CHECK(sale_troubles(json(with(text, R"("featureLevel":8)", R"("featureLevel":9)"))).empty());
}

TEST_CASE("cluster status: it shows the findings of a node that reports them", "[tools][cluster]") {
  auto reporting = [](const std::string& findings) {
    return json(with(healthy(), R"("epoch":2)", R"("epoch":2,"findings":[)" + findings + "]"));
  };
  CHECK(finding_lines(reporting("")) == lines{"all is well"});

  auto newer = reporting(R"({"code":"NEW","severity":"NEW","scope":"NODE","node":"b","message":"it is\u001b odd",
                             "fix":"look","detail":"why"})");
  REQUIRE(cluster_troubles(newer).size() == 1);
  CHECK(finding_lines(newer) == lines{"! " + cluster_troubles(newer)[0]});
  CHECK_THAT(cluster_troubles(newer)[0],
             Catch::StartsWith("node b: it is") && Catch::EndsWith(" odd (why): look") && !Catch::Contains("\x1b"));

  auto sale = reporting(R"({"code":"CONSUMER_FAILING","severity":"WARNING","scope":"SALE","message":"it is paused"})");
  CHECK(cluster_troubles(sale).empty());
  REQUIRE(finding_lines(sale).size() == 2);
  CHECK(finding_lines(sale)[0] == "! it is paused");
  CHECK_THAT(finding_lines(sale)[1], !Catch::Contains("all is well"));
}

TEST_CASE("cluster status: --wait ends once all nodes serve and no replica is being copied", "[tools][cluster]") {
  auto text = healthy();
  for (const char* name : {"a", "b", "c"}) {
    CHECK_FALSE(is_settled(json(text)));
    text = with(text, R"("name":")" + std::string{name} + R"(","role")",
                R"("name":")" + std::string{name} + R"(","serving":true,"role")");
  }
  CHECK(is_settled(json(text)));
  CHECK_FALSE(is_settled(json(with(text, R"("leader":2)", R"("leader":0)"))));
  CHECK_FALSE(is_settled(json(with(text, R"({"node":2,)", R"({"node":2,"rejoining":true,)"))));
}

TEST_CASE("cluster token: the command for the new node is complete", "[tools][cluster]") {
  CHECK(
      join_command("slj_x", {"10.0.0.1:7070", "10.0.0.2:7070"}, "") ==
      "sluiced --name NAME --data DIR --listen ADDRESS:8080 --peer-listen ADDRESS:7080 --payment-provider ADDRESS:8090 "
      "--join 10.0.0.1:7070 --join-token slj_x");
  CHECK(join_command("slj_x", {}, "b").find("--name b --data DIR") != std::string::npos);
  CHECK(join_command("slj_x", {}, "b").find("--join PEER-ADDRESS ") != std::string::npos);
}

} // namespace cluster_text_test
