// The driver with a real catalogue, and events and partitions that only keep lists.
#include "domain/catalogue/catalogue.hpp"
#include "formats/codec/fact.hpp"
#include "services/privacy/erasure_driver.hpp"
#include "services/privacy/purge_timing.hpp"

#include <catch2/catch.hpp>

namespace erasure_driver_test {

using namespace sluice;
using namespace sluice::domain;
using namespace std::chrono_literals;

namespace {

constexpr event_number moved{1};   // from partition 0 to 1
constexpr event_number deleted{2}; // was in partition 1

struct small_cluster final : privacy::cluster_access {
  domain::catalogue machine;
  std::map<std::pair<std::uint32_t, event_number>, std::set<std::string>> feeds{
      {{0, moved}, {"ann", "bob"}}, {{1, moved}, {"ann"}}, {{1, deleted}, {"ann", "cy"}}};
  std::set<std::string> sessions{"ann", "bob"}; // of `moved`
  std::set<std::string> paying;
  std::set<std::uint32_t> trimmed; // since the last name was logged
  std::set<std::string> aliases;
  bool retention_has_passed = true;
  bool is_retention_noted = false;
  bool is_rush = false;
  bool pauses = false;
  int calls_until_failure = -1;
  int ids = 0;

  bool fails() { return calls_until_failure-- == 0; }

  static reply unavailable() { return refusal{errc::timed_out, {}, {}}; }

  std::shared_ptr<const catalogue_update> catalogue() const override {
    auto update = std::make_shared<catalogue_update>();
    update->erasures = machine.state().erasures;
    return update;
  }

  std::uint32_t partitions() const override { return 2; }

  bool exists(event_number event) const override { return event == moved; }

  bool is_in_rush() const override { return is_rush; }

  bool needs_pause() const override { return pauses; }

  reply tell_catalogue(const catalogue_message& command) override {
    if (std::holds_alternative<begin_purge>(command))
      CHECK(trimmed.size() == 2);
    else
      trimmed.clear();
    effects out;
    machine.apply({{{}, wall_time_from_ms(5), erasure_level}, 1}, command, out);
    return fails() ? unavailable() : done{};
  }

  reply erase(event_number, const erase_users& command) override {
    trimmed.clear();
    if (command.is_retention && !retention_has_passed)
      return refusal{errc::action_not_allowed, {}, {}};
    erasure_reply outcome;
    for (const auto& [user, alias] : command.users)
      if (paying.contains(user)) {
        outcome.blocked.push_back(alias);
      } else {
        sessions.erase(user);
        aliases.insert(alias);
      }
    return fails() ? unavailable() : outcome;
  }

  reply ask_retention(event_number) override { return retention_reply{wall_time_from_ms(5), {2}}; }

  reply note_retention(event_number, ticket_number) override {
    is_retention_noted = true;
    return done{};
  }

  reply redact_letters() override {
    trimmed.clear();
    return fails() ? unavailable() : done{};
  }

  result<rpc::calls::mentions::page> find(const rpc::calls::mentions::search& search) override {
    if (fails())
      return rpc::no_reply();
    rpc::calls::mentions::page page;
    for (const auto& [place, users] : feeds)
      if (place.first == search.partition.value && users.contains(search.user))
        page.found.push_back({place.second, {search.user}});
      else if (place.first == search.partition.value && std::ranges::count(search.events, place.second) > 0)
        page.found.push_back({place.second, {users.begin(), users.end()}});
    return page;
  }

  bool log_step(const rpc::calls::erasure_step::request& step) override {
    if (fails())
      return false;
    if (step.record.empty()) {
      trimmed.insert(step.partition.value);
      return true;
    }
    trimmed.clear();
    auto record = std::get<users_erased>(codec::decode_fact(step.record).value());
    for (const auto& [user, alias] : record.users) {
      CHECK((step.event == deleted || !sessions.contains(user)));
      feeds[{step.partition.value, step.event}].erase(user);
      aliases.insert(alias);
    }
    return true;
  }

  privacy::erasure_driver new_driver() {
    return {*this, [this] { return "random-0123456789-" + std::to_string(++ids); }};
  }

  void request_ann() {
    tell_catalogue(request_erasure{"one", erasure_kind::customer, "ann", {}, {}, std::string(32, 's'), "root"});
  }

  bool names(const std::string& user) const {
    return sessions.contains(user) ||
           std::ranges::any_of(feeds, [&](const auto& f) { return f.second.contains(user); });
  }

  std::uint32_t round() const { return machine.state().erasures.round; }

  const erasure& first() const { return machine.state().erasures.all.at(0); }
};

} // namespace

TEST_CASE("driver: whichever call fails, another node's driver finishes with the same aliases", "[privacy]") {
  small_cluster cluster;
  cluster.request_ann();
  auto failing = GENERATE(range(0, 13));
  cluster.calls_until_failure = failing;
  auto failure = cluster.new_driver().step({});
  CHECK(failure.empty() == (failing == 12));
  cluster.calls_until_failure = -1;
  CHECK(cluster.new_driver().step({}).empty());
  CHECK_FALSE(cluster.names("ann"));
  CHECK(cluster.names("bob"));
  CHECK(cluster.aliases.size() == 2);
  CHECK(cluster.first().round != 0);
  CHECK(cluster.first().round == cluster.machine.state().erasures.round);
}

TEST_CASE("driver: somebody who is blocked in one event is erased from the others, and later from that one",
          "[privacy]") {
  small_cluster cluster;
  cluster.paying = {"ann"};
  cluster.request_ann();
  auto driver = cluster.new_driver();
  privacy::erasure_driver::time_point now;
  driver.step(now);
  CHECK(cluster.first().blocked == 1);
  CHECK(cluster.feeds[{0, moved}].contains("ann"));
  CHECK_FALSE(cluster.feeds[{1, deleted}].contains("ann"));
  CHECK(cluster.machine.state().erasures.round == 1);
  CHECK(cluster.first().round == 0);
  cluster.paying.clear();
  driver.step(now + 1s);
  CHECK(cluster.names("ann"));
  driver.step(now + 2s);
  CHECK_FALSE(cluster.names("ann"));
  CHECK(cluster.first().round == 2);
}

TEST_CASE("driver: after a pause it continues with the next batch", "[privacy]") {
  small_cluster cluster;
  cluster.pauses = true;
  cluster.request_ann();
  auto driver = cluster.new_driver();
  for (auto batch : {std::pair{0U, moved}, std::pair{1U, moved}, std::pair{1U, deleted}}) {
    CHECK(cluster.feeds[batch].contains("ann"));
    CHECK(driver.step({}).empty());
    CHECK(driver.is_paused());
    CHECK_FALSE(cluster.feeds[batch].contains("ann"));
    CHECK(cluster.round() == 0);
  }
  CHECK(driver.step({}).empty());
  CHECK_FALSE(driver.is_paused());
  CHECK(cluster.first().round == 1);
}

TEST_CASE("driver: a failure after a pause ends the attempt, and a later one starts again", "[privacy]") {
  small_cluster cluster;
  cluster.pauses = true;
  cluster.request_ann();
  auto driver = cluster.new_driver();
  privacy::erasure_driver::time_point now;
  driver.step(now);
  cluster.calls_until_failure = 0;
  CHECK_FALSE(driver.step(now).empty());
  CHECK_FALSE(driver.is_paused());
  cluster.pauses = false;
  CHECK(driver.step(now + 2s).empty());
  CHECK_FALSE(cluster.names("ann"));
}

TEST_CASE("purge: sessions are passivated after a second, with five requests", "[privacy]") {
  privacy::passivation_schedule::time_point now;
  privacy::passivation_schedule schedule{now};
  CHECK_FALSE(schedule.take_request(now + 999ms));
  CHECK(schedule.delay(now) == 1s);
  now += 1s;
  for (int request = 0; request < 5; ++request, now += 20ms) {
    CHECK(schedule.take_request(now));
    CHECK_FALSE(schedule.take_request(now));
    CHECK(schedule.delay(now) == 20ms);
  }
  CHECK_FALSE(schedule.take_request(now));
  CHECK_FALSE(schedule.delay(now).has_value());
}

TEST_CASE("driver: retention", "[privacy]") {
  small_cluster cluster;
  auto driver = cluster.new_driver();
  driver.apply_retention(moved, "show", wall_time_from_ms(4));
  CHECK(cluster.machine.state().erasures.all.empty());
  driver.apply_retention(moved, "show", wall_time_from_ms(5));
  driver.apply_retention(moved, "show", wall_time_from_ms(5));
  CHECK(cluster.machine.state().erasures.all.size() == 1);
  cluster.retention_has_passed = GENERATE(true, false); // false: the event file has changed meanwhile
  driver.step({});
  CHECK(cluster.first().is_applied);
  CHECK(cluster.is_retention_noted == cluster.retention_has_passed);
  CHECK(cluster.names("bob") == !cluster.retention_has_passed);
  CHECK(cluster.feeds[{1, deleted}].size() == 2);
}

TEST_CASE("driver: a retention run that took several attempts leaves the period due", "[privacy]") {
  small_cluster cluster;
  auto driver = cluster.new_driver();
  driver.apply_retention(moved, "show", wall_time_from_ms(5));
  privacy::erasure_driver::time_point now;
  SECTION("somebody was blocked, and another node goes on") {
    cluster.paying = {"bob"};
    driver.step(now);
    cluster.paying.clear();
    cluster.new_driver().step(now);
  }
  SECTION("a call failed") {
    cluster.calls_until_failure = 3;
    CHECK_FALSE(driver.step(now).empty());
    driver.step(now + 2s);
  }
  REQUIRE(cluster.first().is_applied);
  CHECK_FALSE(cluster.is_retention_noted);
  driver.apply_retention(moved, "show", wall_time_from_ms(5));
  driver.step(now + 3s);
  CHECK(cluster.is_retention_noted);
}

TEST_CASE("driver: an attempt that erases nobody new begins no purge", "[privacy]") {
  small_cluster cluster;
  cluster.paying = {"bob"};
  auto driver = cluster.new_driver();
  driver.apply_retention(moved, "show", wall_time_from_ms(5));
  privacy::erasure_driver::time_point now;
  for (int attempt = 0; attempt < 3; ++attempt) {
    cluster.feeds[{1, moved}].insert("ann"); // she has come back
    driver.step(now += 1h);
    CHECK(cluster.round() == 1);
  }
  cluster.feeds[{1, moved}].insert("dee");
  driver.step(now + 1h);
  CHECK(cluster.round() == 2);
}

TEST_CASE("driver: a failed erasure holds back those that may concern the same person", "[privacy]") {
  small_cluster cluster;
  cluster.request_ann();
  cluster.tell_catalogue(request_erasure{"all", erasure_kind::event, {}, "show", {moved}, std::string(32, 't'), {}});
  cluster.tell_catalogue(request_erasure{"cy", erasure_kind::customer, "cy", {}, {}, std::string(32, 'u'), {}});
  cluster.calls_until_failure = 2; // after the event, before its former partition
  auto driver = cluster.new_driver();
  privacy::erasure_driver::time_point now;
  CHECK_FALSE(driver.step(now).empty());
  driver.step(now + 1s);
  CHECK(cluster.names("bob"));
  CHECK_FALSE(cluster.names("cy"));
  driver.step(now + 2s);
  CHECK_FALSE(cluster.names("bob"));
  CHECK_FALSE(cluster.names("ann"));
  CHECK_FALSE(cluster.aliases.contains(alias_for(std::string(32, 't'), moved, "ann")));
}

TEST_CASE("driver: the trim waits for a rush to pass, but not for ever", "[privacy]") {
  small_cluster cluster;
  cluster.is_rush = true;
  cluster.request_ann();
  auto driver = cluster.new_driver();
  privacy::erasure_driver::time_point now;
  driver.step(now);
  driver.step(now + privacy::rush_wait_max - 2s);
  CHECK_FALSE(cluster.names("ann"));
  CHECK(cluster.trimmed.empty());
  CHECK(cluster.round() == 0);
  cluster.is_rush = GENERATE(false, true);
  driver.step(now += privacy::rush_wait_max - (cluster.is_rush ? 0s : 1s));
  CHECK(cluster.first().round == 1);

  cluster.is_rush = true; // the next one waits anew
  cluster.tell_catalogue(request_erasure{"cy", erasure_kind::customer, "cy", {}, {}, std::string(32, 'u'), {}});
  driver.step(now + 1min);
  CHECK(cluster.round() == 1);
}

TEST_CASE("purge: a rush is more than 200 commands a second", "[privacy]") {
  privacy::rush_meter meter;
  privacy::erasure_driver::time_point now;
  CHECK_FALSE(meter.is_rush(9'000, now));
  CHECK_FALSE(meter.is_rush(9'200, now + 1s));
  CHECK(meter.is_rush(9'401, now + 2s));
  CHECK_FALSE(meter.is_rush(9'700, now + 4s));
  CHECK_FALSE(meter.is_rush(0, now + 5s)); // a replica has started again
}

TEST_CASE("purge: a snapshot may bring back the names of unfinished and recent erasures", "[privacy]") {
  auto now = wall_time_from_ms(1'800'000'000'000);
  erasure_ledger ledger;
  ledger.all.emplace_back();
  CHECK_FALSE(privacy::first_round_at_risk(ledger, now));
  ledger.round = 5;
  CHECK(privacy::first_round_at_risk(ledger, now) == 5U); // it is blocked, and others were purged meanwhile
  ledger.all[0].round = 3;
  CHECK(privacy::first_round_at_risk(ledger, now) == 3U);
  ledger.all[0].finished = now;
  CHECK(privacy::first_round_at_risk(ledger, now + 59min) == 3U);
  CHECK_FALSE(privacy::first_round_at_risk(ledger, now + 1h));
}

} // namespace erasure_driver_test
