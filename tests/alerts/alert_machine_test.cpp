// One machine, and then clusters of them with crashes, splits and a failing receiver.
#include "services/alerts/alert_machine.hpp"
#include "support/property.hpp"

#include <catch2/catch.hpp>

#include <set>

namespace alert_machine_test {

using namespace sluice;
using namespace sluice::alerts;
using namespace std::chrono_literals;
using diagnosis::code;
using texts = std::vector<std::string>;

constexpr destination_id pager = 7;

diagnosis::finding found(code id, std::string node = {}, std::string subject = {}) {
  diagnosis::findings all;
  auto& f = add(all, id, "something");
  f.node = std::move(node);
  f.subject = std::move(subject);
  return f;
}

/// Nodes n0, n1, ... with one receiver. A step is a second; statuses take one step to arrive.
struct world {
  struct node {
    alert_machine machine;
    diagnosis::findings sees{};
    bool is_up = true;
    bool reaches_receiver = true;
    int side = 0; // of a network split
  };

  alert_policy policy;
  std::vector<node> nodes;
  wall_time now{1'000h};
  texts received; // "n0 +CODE -CODE"
  std::map<alert_key, bool> believed_firing;
  int attempts = 0;
  bool shares_findings = false;

  explicit world(std::size_t size, alert_policy p = {}) : policy{p} {
    for (std::size_t i = 0; i < size; ++i)
      nodes.push_back({alert_machine{name(i), policy, {pager}}});
  }

  static std::string name(std::size_t i) { return "n" + std::to_string(i); }

  void all_see(const diagnosis::findings& present) {
    for (auto& n : nodes)
      n.sees = present;
  }

  void restart(std::size_t i) { nodes[i].machine = {name(i), policy, {pager}, nodes[i].machine.open_alerts()}; }

  void step() {
    now += 1s;
    std::vector<std::vector<destination_report>> reports;
    for (const auto& n : nodes)
      reports.push_back(n.machine.report());
    for (std::size_t i = 0; i < nodes.size(); ++i) {
      auto& n = nodes[i];
      if (!n.is_up)
        continue;
      alert_machine::input in{1s, now, n.sees};
      for (std::size_t other = 0; other < nodes.size(); ++other)
        if (other != i && nodes[other].is_up && nodes[other].side == n.side)
          in.peers.push_back({other < i, reports[other], shares_findings ? nodes[other].sees : diagnosis::findings{}});
      for (const auto& sent : n.machine.step(in).notifications) {
        ++attempts;
        n.machine.on_result(0, n.reaches_receiver, now);
        if (!n.reaches_receiver)
          continue;
        auto& text = received.emplace_back(name(i));
        for (const auto& a : sent.alerts) {
          text += (a.is_firing ? " +" : " -") + a.finding.code;
          believed_firing[key_of(a.finding)] = a.is_firing;
        }
      }
    }
  }

  /// Returns what arrived meanwhile.
  texts run(std::chrono::seconds duration) {
    for (; duration > 0s; --duration)
      step();
    return std::exchange(received, {});
  }
};

const auto owed = found(code::money_owed, {}, "event a");
const auto low_disk = found(code::disk_low, "n9");

TEST_CASE("alerts: one fires after its delay, repeats, and resolves", "[alerts]") {
  world w{1};
  w.all_see({owed, found(code::single_replica)});
  CHECK(w.run(20s).empty());
  CHECK(w.nodes[0].machine.alerts().empty());
  CHECK(w.run(3s) == texts{"n0 +MONEY_OWED"});
  CHECK(w.run(4h - 1s).empty());
  CHECK(w.run(3s) == texts{"n0 +MONEY_OWED"});
  w.all_see({});
  auto ended = w.now;
  CHECK(w.run(19s).empty());
  CHECK(w.run(3s) == texts{"n0 -MONEY_OWED"});
  CHECK(w.nodes[0].machine.alerts().at(0).resolved_at == ended);
  CHECK(w.nodes[0].machine.open_alerts().empty());
  CHECK(w.run(24h).empty());
  CHECK(w.nodes[0].machine.alerts().empty());
}

TEST_CASE("alerts: one that only a single node observes is listed everywhere, and resolves if that node is lost",
          "[alerts]") {
  world w{3};
  w.shares_findings = true;
  w.nodes[2].sees = {owed};
  CHECK(w.run(1min) == texts{"n0 +MONEY_OWED"});
  CHECK(w.nodes[1].machine.alerts().size() == 1);
  w.nodes[2].is_up = false;
  CHECK(w.run(2min) == texts{"n0 -MONEY_OWED"});
}

TEST_CASE("alerts: brief faults stay silent, and a flapping one is one alert", "[alerts]") {
  for (auto gap : {3s, 10s}) {
    world w{1};
    texts all;
    for (int round = 0; round < 20; ++round)
      for (auto present : {true, false}) {
        w.all_see(present ? diagnosis::findings{owed} : diagnosis::findings{});
        for (const auto& text : w.run(present ? 8s : gap))
          all.push_back(text);
      }
    CHECK(all == (gap < alert_machine::gap_max ? texts{"n0 +MONEY_OWED"} : texts{}));
  }
}

TEST_CASE("alerts: those that fire together share a notification, the most severe first", "[alerts]") {
  auto least = GENERATE(diagnosis::severity::warning, diagnosis::severity::critical);
  world w{1, {.least_sent = least}};
  w.all_see({low_disk});
  w.run(1s);
  w.all_see({low_disk, owed});
  CHECK(w.run(1min) == texts{least == diagnosis::severity::warning ? "n0 +MONEY_OWED +DISK_LOW" : "n0 +MONEY_OWED"});
  CHECK(w.nodes[0].machine.alerts().size() == 2);
}

TEST_CASE("alerts: one does not resolve merely because its source is out of sight", "[alerts]") {
  world w{1, {.least_sent = diagnosis::severity::warning}};
  w.all_see({low_disk, owed});
  w.run(1min);
  w.all_see({found(code::node_unreachable, "n9"), found(code::partition_leaderless, {}, "partition 1")});
  CHECK(w.run(10min) == texts{"n0 +PARTITION_LEADERLESS +NODE_UNREACHABLE"});
  w.restart(0);
  w.all_see({found(code::waiting_for_keys, "n0")});
  CHECK(w.run(10min) == texts{"n0 +WAITING_FOR_KEYS"});
  w.all_see({});
  CHECK(w.run(1min) == texts{"n0 -MONEY_OWED -PARTITION_LEADERLESS -WAITING_FOR_KEYS -DISK_LOW -NODE_UNREACHABLE"});
}

TEST_CASE("alerts: a failed delivery is retried with backoff, also if the alert has ended", "[alerts]") {
  world w{1};
  w.nodes[0].reaches_receiver = false;
  w.all_see({owed});
  w.run(10min);
  CHECK(w.attempts == 14); // after 2, 4, 8, 16 and 32 s, then once a minute
  CHECK(w.nodes[0].machine.is_failing(0));
  w.all_see({});
  w.run(1min);
  w.nodes[0].reaches_receiver = true;
  CHECK(w.run(1min) == texts{"n0 -MONEY_OWED"});
  CHECK_FALSE(w.nodes[0].machine.is_failing(0));
}

TEST_CASE("alerts: the first node that can send does, and the others stay silent", "[alerts]") {
  world w{3};
  w.all_see({owed});
  std::string sender = "n1";
  SECTION("all are well") {
    sender = "n0";
  }
  SECTION("the first is down") {
    w.nodes[0].is_up = false;
  }
  SECTION("the first does not reach the receiver") {
    w.nodes[0].reaches_receiver = false;
  }
  SECTION("the first does not see the finding") {
    w.nodes[0].sees = {};
  }
  CHECK(w.run(10min) == texts{sender + " +MONEY_OWED"});
  CHECK_FALSE(w.nodes[0].machine.is_failing(0));
  w.nodes[0].is_up = w.nodes[1].is_up = false;
  CHECK(w.run(10min).empty());
  w.all_see({});
  CHECK(w.run(10min) == texts{"n2 -MONEY_OWED"});
}

TEST_CASE("alerts: one is not sent as resolved while another node sees it", "[alerts]") {
  world w{2};
  w.all_see({owed});
  w.run(1min);
  w.nodes[0].sees = {};
  w.now -= 100h; // the stamps must still rise
  CHECK(w.run(10min).empty());
  w.nodes[1].sees = {};
  CHECK(w.run(10min) == texts{"n0 -MONEY_OWED"});
}

TEST_CASE("alerts: a restarted node sends a firing alert again, which may have been resolved meanwhile", "[alerts]") {
  world w{2};
  w.all_see({owed});
  w.run(1min);
  w.nodes[0].is_up = false;
  w.all_see({});
  CHECK(w.run(1min) == texts{"n1 -MONEY_OWED"});
  w.all_see({owed});
  w.nodes[1].is_up = false;
  w.nodes[0].is_up = true;
  w.restart(0);
  CHECK(w.run(10min) == texts{"n0 +MONEY_OWED"});
}

TEST_CASE("alerts: a full table makes room for a critical finding", "[alerts]") {
  world w{1};
  for (std::size_t i = 0; i < 2 * alert_machine::alerts_max; ++i)
    w.nodes[0].sees.push_back(found(code::queue_stalled, {}, std::to_string(i)));
  w.run(30s);
  w.nodes[0].sees.push_back(owed);
  CHECK(w.run(30s) == texts{"n0 +MONEY_OWED"});
  CHECK(w.nodes[0].machine.alerts().size() == alert_machine::alerts_max);
}

TEST_CASE("alerts: after any faults the receiver ends up believing what is true", "[alerts]") {
  for (std::uint64_t seed = 1; seed <= 40; ++seed) {
    CAPTURE(seed);
    test::rng dice{seed};
    world w{3};
    std::set<std::string> troubled;
    diagnosis::findings truth;
    for (int round = 0; round < 25; ++round) {
      if (auto event = std::to_string(test::below(dice, 3)); !troubled.erase(event))
        troubled.insert(event);
      truth.clear();
      for (const auto& event : troubled)
        truth.push_back(found(code::money_owed, {}, event));
      w.all_see(truth);
      auto i = test::below(dice, 3);
      auto& n = w.nodes[i];
      n.is_up = test::chance(dice, 70);
      n.reaches_receiver = test::chance(dice, 70);
      n.side = test::chance(dice, 25) ? 1 : 0;
      if (!n.is_up)
        w.restart(i);
      w.run(std::chrono::seconds{1 + test::below(dice, 60)});
    }
    for (auto& n : w.nodes) {
      n.is_up = n.reaches_receiver = true;
      n.side = 0;
    }
    w.run(3min);
    for (const auto* event : {"0", "1", "2"})
      CHECK(w.believed_firing[key_of(found(code::money_owed, {}, event))] == troubled.contains(event));
    CHECK(w.run(1min).empty());
  }
}

} // namespace alert_machine_test
