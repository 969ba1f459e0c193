#include "views/newcomers.hpp"
#include "views/pass_users.hpp"

#include <catch2/catch.hpp>

#include <map>
#include <random>
#include <set>

namespace newcomers_test {

using namespace sluice;
using namespace sluice::http;
using namespace std::chrono_literals;

namespace {

constexpr newcomers::time_point t0{};

newcomers::client client_at(std::uint64_t network, std::uint64_t agent) {
  return {*client_address::from("192.0.2." + std::to_string(network)), agent};
}

} // namespace

TEST_CASE("newcomers: an address holds few unconfirmed visits, and a confirmed one is never handed out", "[views]") {
  for (unsigned seed = 0; seed < 50; ++seed) {
    CAPTURE(seed);
    std::mt19937 random{seed};
    newcomers table;
    std::map<std::uint64_t, std::set<ticket_number>> unconfirmed; // by network
    std::set<ticket_number> running;
    auto is_running = [&](const newcomers::visit& v) { return running.contains(v.ticket); };
    for (std::uint32_t n = 1; n <= 200; ++n) {
      auto network = random() % 3;
      auto& held = unconfirmed[network];
      auto who = client_at(network, random() % 8);
      auto visit = table.assign(who, std::to_string(n), 1'000, t0, is_running);
      REQUIRE(visit);
      if (!visit->ticket) {
        REQUIRE(visit->user == std::to_string(n));
        visit->ticket = {n};
        table.began(who, *visit);
        running.insert(visit->ticket);
        held.insert(visit->ticket);
      }
      REQUIRE(held.contains(visit->ticket));
      REQUIRE(held.size() <= newcomers::visits_per_network_max);
      auto fate = random() % 8;
      if (fate == 0)
        table.confirm(visit->ticket);
      if (fate == 1)
        running.erase(visit->ticket);
      if (fate <= 1)
        held.erase(visit->ticket);
    }
  }
}

TEST_CASE("newcomers: parallel requests get one user, and sharing counts toward the admission rate", "[views]") {
  newcomers table;
  auto user_at = [&](newcomers::time_point now, const char* new_user) {
    auto visit = table.assign(client_at(1, 1), new_user, 2, now, [](const auto&) { return true; });
    return visit ? visit->user : "must queue";
  };
  CHECK(user_at(t0, "a") == "a");
  CHECK(user_at(t0, "b") == "a");
  CHECK(user_at(t0 + 15s, "c") == "c"); // the first attempt never ended
  table.began(client_at(1, 1), {"c", {1}});
  CHECK(user_at(t0 + 59s, "d") == "c");
  CHECK(user_at(t0 + 59s, "e") == "must queue");
  CHECK(user_at(t0 + 60s, "f") == "c");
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
