#include "platform/views/newcomers.hpp"
#include "platform/views/pass_users.hpp"

#include <catch2/catch.hpp>

#include <map>
#include <random>
#include <set>

namespace newcomers_test {

using namespace sluice;
using namespace sluice::net;
using namespace sluice::views;
using namespace std::chrono_literals;

namespace {

constexpr newcomers::time_point t0{};

newcomers::client client_at(std::uint64_t network, std::uint64_t agent) {
  return {*client_address::from("192.0.2." + std::to_string(network)), agent};
}

} // namespace

TEST_CASE("newcomers: a client begins a visit unless it or its network has too many unconfirmed ones", "[views]") {
  for (unsigned seed = 0; seed < 50; ++seed) {
    CAPTURE(seed);
    std::mt19937 random{seed};
    newcomers table;
    std::map<std::uint64_t, std::map<std::uint64_t, ticket_number>> unconfirmed; // by network and agent
    std::set<ticket_number> running;
    auto is_running = [&](const newcomers::visit& v) { return running.contains(v.ticket); };
    for (std::uint32_t n = 1; n <= 200; ++n) {
      auto network = random() % 3;
      auto& held = unconfirmed[network];
      auto who = client_at(network, random() % 8);
      bool begins = table.reserve(who, std::to_string(n), t0, is_running);
      REQUIRE(begins == (!held.contains(who.agent) && held.size() < newcomers::visits_per_network_max));
      if (begins) {
        table.settle(who, std::to_string(n), {{n}});
        running.insert({n});
        held[who.agent] = {n};
      }
      auto fate = random() % 6;
      if (fate == 0)
        table.confirm(held.begin()->second);
      if (fate == 1)
        running.erase(held.begin()->second);
      if (fate <= 1)
        held.erase(held.begin());
    }
  }
}

TEST_CASE("newcomers: one request at a time begins a client's visit", "[views]") {
  newcomers table;
  auto who = client_at(1, 1);
  auto is_proven = GENERATE(false, true);
  auto reserve = [&](newcomers::time_point now) {
    return is_proven ? table.reserve_proven("a", now) : table.reserve(who, "a", now, [](const auto&) { return true; });
  };
  CHECK(reserve(t0));
  CHECK_FALSE(reserve(t0 + 14s));
  CHECK(reserve(t0 + 15s)); // the first attempt never ended
  table.settle(who, "a", {});
  CHECK(reserve(t0 + 15s));
}

TEST_CASE("newcomers: a crawler uses up only its own network's free passes", "[views]") {
  newcomers table;
  for (unsigned n = 1; n <= 5; ++n)
    CHECK(table.take_free_pass(client_at(1, n), 2, t0) == (n <= 2));
  CHECK(table.take_free_pass(client_at(2, 1), 2, t0));
  CHECK_FALSE(table.take_free_pass(client_at(1, 1), 2, t0 + 59s));
  CHECK(table.take_free_pass(client_at(1, 1), 2, t0 + 60s));
}

TEST_CASE("pass users: those who use a visit keep it, and a silent one makes room", "[views]") {
  pass_users users;
  for (std::uint64_t client = 0; client < 100; ++client)
    CHECK(users.admit({1}, client, t0) == (client < pass_users::clients_max));
  CHECK(users.admit({2}, 99, t0));
  for (std::uint64_t client = 1; client < pass_users::clients_max; ++client)
    CHECK(users.admit({1}, client, t0 + 1min));
  CHECK_FALSE(users.admit({1}, 98, t0 + pass_users::remembered - 1s));
  CHECK(users.admit({1}, 98, t0 + pass_users::remembered));
  CHECK_FALSE(users.admit({1}, 99, t0 + pass_users::remembered));
}

} // namespace newcomers_test
