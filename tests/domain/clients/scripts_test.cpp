// A script against 50 000 people, in virtual time. `domain_tests "[scripts]"` prints the shares.
#include "support/client_sale.hpp"

#include <catch2/catch.hpp>

#include <cstdio>
#include <random>

namespace scripts_test {

using namespace sluice;
using namespace sluice::test;
using namespace std::chrono_literals;

namespace {

constexpr std::uint32_t script_network = 1;

struct person {
  client_id client;
  std::uint32_t wants = 0;
  bool shares_address = false;
  std::uint32_t got = 0;
};

/// The script joins first, takes every turn at once, and buys its limit. People arrive within a minute, and want one to four seats.
struct contest : client_sale {
  std::vector<person> people; // by user; the script's entries come first
  std::size_t script_entries = 0;

  contest() { now.level = share_level; }

  void add_script(std::uint32_t entries, std::uint32_t addresses) {
    for (std::uint32_t n = 0; n < entries; ++n)
      people.push_back({{script_network, n % addresses}, file.limit_per_user});
    script_entries = entries;
  }

  void add_people(std::size_t count) {
    std::mt19937 random{1};
    auto below = [&random](std::size_t end) { return static_cast<std::uint32_t>(random() % end); };
    for (std::uint32_t network = 2; people.size() < script_entries + count; ++network) {
      auto size = people.size() < script_entries + count / 5 ? 2 + below(49) : 1;
      for (std::uint32_t n = 0; n < size; ++n)
        people.push_back({{network * 2'654'435'761U, 1}, 1 + below(4), size > 1});
    }
    for (auto end = people.size(); end > script_entries + 1; --end)
      std::swap(people[end - 1], people[script_entries + below(end - script_entries)]);
  }

  void arrive(std::size_t first, std::size_t end) {
    std::vector<any_message> joins;
    for (auto i = first; i < end; ++i)
      joins.emplace_back(join{std::to_string(i), true, {}, {}, {}, {}, people[i].client});
    auto answers = run_together(queue, joins);
    REQUIRE(std::ranges::all_of(answers, [](const auto& a) {
      const auto* why = std::get_if<refusal>(&a.value());
      return why == nullptr || why->why == errc::sold_out;
    }));
  }

  void second() {
    pass(1s);
    run(queue, pulse{});
    for (const auto& [t, visit] : std::map{the_event().room().visits()}) {
      auto& who = people[std::stoul(user_of(t))];
      auto count = std::min(who.wants, stock().available);
      if (auto hold = count > 0 ? holds(t, count) : std::nullopt) {
        pays(*hold);
        who.got = count;
      } else {
        leaves(t);
      }
    }
    facts.clear();
    publications.clear();
    notes.clear();
  }

  void play(std::chrono::seconds length, bool is_raffle) {
    file.raffle = is_raffle;
    file.pre_queue_seconds = is_raffle ? 600 : 0;
    file.sale_opens_at = now.wall + (is_raffle ? 90s : 0s);
    file.admission.users_per_minute = 1'200;
    file.admission.batch_ms = 1'000;
    apply();
    arrive(0, script_entries);
    auto arrived = [&](std::size_t at) { return script_entries + (people.size() - script_entries) * at / 60; };
    for (std::size_t at = 0; at < static_cast<std::size_t>(length.count()) && stock().available > 0; ++at) {
      second();
      if (at < 60)
        arrive(arrived(at), arrived(at + 1));
      if (is_raffle && at == 90)
        get<done>(queue, draw_places{"seed", "root"});
    }
  }

  double script_percent() {
    double seats = 0;
    for (std::size_t i = 0; i < script_entries; ++i)
      seats += people[i].got;
    return 100 * seats / stock().capacity();
  }

  double chance(bool shares_address) const {
    double all = 0;
    double served = 0;
    for (auto i = script_entries; i < people.size(); ++i)
      if (people[i].shares_address == shares_address) {
        ++all;
        served += people[i].got > 0 ? 1 : 0;
      }
    return served / all;
  }
};

} // namespace

TEST_CASE_METHOD(contest, "scripts: one gets a small share of a large sale, and shared addresses keep their chance",
                 "[domain][clients][scripts]") {
  auto is_raffle = GENERATE(false, true);
  auto addresses = GENERATE(1U, 256U);
  file.areas.front().capacity = 20'000;
  file.limit_per_user = 8;
  add_script(10'000, addresses);
  add_people(50'000);
  play(1h, is_raffle);
  REQUIRE(stock().available == 0);
  std::printf(
      "%s, script with %3u addresses: %.1f %% of the seats; shared addresses have %.0f %% of the others' chance\n",
      is_raffle ? "raffle" : "queue ", addresses, script_percent(), 100 * chance(true) / chance(false));
  CHECK(script_percent() <= (addresses == 1 ? 2 : 5));
  CHECK(chance(true) >= 0.75 * chance(false));
}

TEST_CASE_METHOD(contest, "scripts: one gets a small share of a small sale", "[domain][clients][scripts]") {
  auto places = GENERATE(300U, 2'004U);
  auto is_raffle = GENERATE(false, true);
  auto addresses = GENERATE(1U, 256U);
  file.areas.front().capacity = places;
  file.limit_per_user = 6;
  add_script(1'000, addresses);
  add_people(places);
  play(1h, is_raffle);
  std::printf("%4u places, %s, script with %3u addresses: %.1f %%; %u places are left\n", places,
              is_raffle ? "raffle" : "queue ", addresses, script_percent(), stock().available);
  CHECK(stock().available == 0);
  CHECK(script_percent() <= (addresses == 1 ? 2 : 5));
}

TEST_CASE_METHOD(contest, "scripts: one that is alone for fifty minutes gets at most a tenth of a small sale",
                 "[domain][clients][scripts]") {
  auto [places, limit] = GENERATE(table<std::uint32_t, std::uint32_t>({{2'004, 6}, {120, 1}}));
  file.areas.front().capacity = places;
  file.limit_per_user = limit;
  add_script(3'000, 1);
  play(50min, false);
  std::printf("%u places, script alone: %.1f %% after 50 minutes\n", places, script_percent());
  CHECK(script_percent() <= 10);
}

TEST_CASE_METHOD(contest, "scripts: without fairShare, one takes everything", "[domain][clients]") {
  file.fair_share = false;
  add_script(200, 1);
  add_people(10);
  play(1min, false);
  CHECK(script_percent() == 100);
}

TEST_CASE("scripts: a waiting person's client takes at most 16 bytes", "[.][scripts]") {
  constexpr std::uint32_t people = 1'000'000;
  ticket_book plain;
  ticket_book known;
  client_table table;
  for (std::uint32_t n = 1; n <= people; ++n) {
    plain.append(std::to_string(n), {});
    table.add(known, known.append(std::to_string(n), {}), {n * 2'654'435'761U, n % 256}, 0);
  }
  auto each = static_cast<double>(known.bytes() + table.bytes() - plain.bytes()) / people;
  std::printf("a million people with a network each: %.1f bytes more for each\n", each);
  CHECK(each <= 16);
}

} // namespace scripts_test
