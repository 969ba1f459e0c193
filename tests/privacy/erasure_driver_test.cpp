// The driver with a real catalogue, and events and partitions that only keep lists.
#include "codec/fact.hpp"
#include "domain/catalogue.hpp"
#include "privacy/erasure_driver.hpp"

#include <catch2/catch.hpp>

namespace erasure_driver_test {

using namespace sluice;
using namespace sluice::domain;
using namespace std::chrono_literals;
namespace question = node::question;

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

  reply redact_letters(const std::string&) override { return fails() ? unavailable() : done{}; }

  result<question::mentions::page> find(const question::mentions::search& search) override {
    if (fails())
      return rpc::no_reply();
    question::mentions::page page;
    for (const auto& [place, users] : feeds)
      if (place.first == search.partition.value && users.contains(search.user))
        page.found.push_back({place.second, {search.user}});
      else if (place.first == search.partition.value && std::ranges::count(search.events, place.second) > 0)
        page.found.push_back({place.second, {users.begin(), users.end()}});
    return page;
  }

  bool log_step(const question::erasure_step::request& step) override {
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

} // namespace erasure_driver_test
