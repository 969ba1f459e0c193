// The limit per user, across parties, visits and feature levels; and admission by stock, which counts the same people.
#include "support/queue_sale.hpp"

#include <bit>
#include <random>

namespace party_limit_test {

using namespace sluice;
using namespace sluice::test;
using namespace std::chrono_literals;

namespace {

entity_ref session_of(const std::string& user) {
  return entity_ref::of_session(group::number, user);
}

request_hold wish(queue_sale& g, const std::string& user, std::uint32_t count) {
  auto n = ++g.holds_made;
  return {{"key-" + std::to_string(n), {n, 1}}, g.admission_of(user), group::hold_named(n), {group::places(1, count)}};
}

/// How many more places the user can hold alone.
std::uint32_t allowance(queue_sale& g, const std::string& user) {
  g.enters(user);
  std::uint32_t count = 0;
  while (g.holds(user, 1) == errc::ok)
    ++count;
  g.leaves(user);
  return count;
}

struct sale_by_stock : queue_sale {
  sale_by_stock(std::uint32_t capacity, std::uint32_t limit) {
    file.areas[0].capacity = capacity;
    file.limit_per_user = limit;
    file.admission.admit_by_stock = true;
  }

  std::uint32_t inside() {
    wait(200ms);
    return the_event().room().active();
  }
};

} // namespace

TEST_CASE("party shares: seats go to whoever has the fewest, and return from the largest share", "[domain][party]") {
  using counts = std::vector<std::uint64_t>;
  CHECK(spread_seats({0, 0, 0}, 4) == counts{2, 1, 1});
  CHECK(spread_seats({2, 0, 1}, 4) == counts{1, 2, 1});
  CHECK(spread_seats({5, 0}, 4'000'000'001) == counts{1'999'999'998, 2'000'000'003});
  shared_hold hold{{{"a", 1}, {"b", 3}}};
  CHECK_FALSE(shrink_shares(hold, 4));
  CHECK(shrink_shares(hold, 2));
  CHECK(hold == shared_hold{{{"a", 1}, {"b", 1}}});
}

TEST_CASE("limit: a party gets only what its people have left", "[domain][party]") {
  queue_sale g;
  g.apply();
  g.enters("ann");
  REQUIRE(g.books("ann", 2) == errc::ok);
  g.enters("bob", {"ann"});
  CHECK(g.holds("bob", 3) == errc::limit_per_user);
  CHECK(g.books("bob", 2) == errc::ok);
  CHECK(allowance(g, "ann") == 0);
  CHECK(allowance(g, "bob") == 0);
}

TEST_CASE("limit: members keep their shares after the visit, until the seats return", "[domain][party]") {
  queue_sale g;
  g.apply();
  g.enters("ann", {"bob", "cho"});
  CHECK(g.refused(g.queue, join{"bob"}) == errc::in_a_party);
  REQUIRE(g.books("ann", 5) == errc::ok);
  auto booking = group::reservation_named(g.holds_made);
  CHECK(allowance(g, "bob") == 0);
  CHECK(allowance(g, "cho") == 1);

  g.enters("dan", {"bob", "cho"});
  CHECK(g.holds("dan", 4) == errc::limit_per_user);
  CHECK(g.holds("dan", 3) == errc::ok);
  g.leaves("dan");

  refund_reservation some;
  some.reservation = booking;
  some.key = "some";
  some.parts = {group::places(1, 2)};
  g.get<reservation_reply>(session_of("ann"), some);
  for (const char* user : {"ann", "bob", "cho"})
    CHECK(allowance(g, user) == 1);
  g.get<reservation_reply>(session_of("ann"), cancel_reservation{booking, true});
  for (const char* user : {"ann", "bob", "cho"}) {
    CHECK(allowance(g, user) == 2);
    CHECK(g.of(user).state().limit.shares().empty());
  }
}

TEST_CASE("limit: a payment that outlives the party's visit still counts for its members", "[domain][party]") {
  queue_sale g;
  g.file.areas[0].category = 0;
  g.apply();
  g.enters("ann", {"bob"});
  REQUIRE(g.holds("ann", 4) == errc::ok);
  g.pay("ann", g.admission_of("ann"), 1, 1);
  g.leaves("ann");
  CHECK(allowance(g, "bob") == 0);
  g.settle("ann", charge_step::authorise, charge_outcome::refused, "CARD_DECLINED");
  CHECK(allowance(g, "bob") == 2);
}

TEST_CASE("limit: the seats of a leader's rebooking count for the same people", "[domain][party]") {
  queue_sale g;
  g.now.level = pin_level;
  g.apply();
  g.enters("ann", {"bob"});
  REQUIRE(g.books("ann", 4) == errc::ok);
  auto booking = group::reservation_named(g.holds_made);
  g.enters("ann");
  auto again = wish(g, "ann", 4);
  again.replaces = replaced_items{booking, group::number, {group::places(1, 4)}};
  g.get<hold_reply>(session_of("ann"), again);
  g.pay("ann", g.admission_of("ann"), g.holds_made, g.holds_made, payment_method::free);
  REQUIRE(g.of("ann").state().reservations.at(booking).state == reservation_state::cancelled);
  CHECK(allowance(g, "bob") == 0);
}

TEST_CASE("limit: two devices in one log entry share one allowance", "[domain][party]") {
  queue_sale g;
  g.apply();
  g.enters("ann", {"bob"});
  auto answers = g.run_together(session_of("ann"), {wish(g, "ann", 3), wish(g, "ann", 2)});
  CHECK(std::holds_alternative<hold_reply>(*answers[0]));
  CHECK(std::get<refusal>(*answers[1]).why == errc::limit_per_user);
  CHECK(g.holds("ann", 1) == errc::ok);
}

TEST_CASE("limit: somebody above a lowered limit takes nothing from the rest of the party", "[domain][party]") {
  queue_sale g;
  g.file.limit_per_user = 4;
  g.apply();
  g.enters("ann");
  REQUIRE(g.books("ann", 4) == errc::ok);
  g.enters("bob", {"ann"});
  g.file.limit_per_user = 1;
  g.apply();
  CHECK(g.holds("bob", 2) == errc::limit_per_user);
  CHECK(g.holds("bob", 1) == errc::ok);
}

TEST_CASE("party: members are free however the visit ends", "[domain][party]") {
  queue_sale g;
  g.apply();
  g.enters("ann", {"bob"});
  SECTION("it expires") {
    g.wait(600s);
  }
  SECTION("the leader leaves") {
    g.leaves("ann");
  }
  SECTION("the leader completes it") {
    g.get<done>(g.queue, complete_visit{"ann", g.ticket_of("ann")});
  }
  CHECK(g.the_event().room().together().all().empty());
  g.enters("bob", {"ann"});
  CHECK(g.holds("bob", 4) == errc::ok);
}

TEST_CASE("party: one from feature level 4 keeps its limit, and its purchase is shared afterwards", "[domain][party]") {
  queue_sale g;
  g.now.level = 4;
  g.file.keep_active_after_booking = true;
  g.apply();
  g.enters("old", {"friend"});
  g.leaves("old");
  CHECK(g.refused(g.queue, join{"friend"}) == errc::in_a_party);
  g.enters("ann", {"bob", "cho"});
  REQUIRE(g.books("ann", 3) == errc::ok);
  g.now.level = 5;
  CHECK(allowance(g, "friend") == 2);
  CHECK(g.holds("ann", 4) == errc::limit_per_user);
  REQUIRE(g.books("ann", 2) == errc::ok);
  g.leaves("ann");
  CHECK(allowance(g, "bob") + allowance(g, "cho") + allowance(g, "ann") == 1);
}

TEST_CASE("admission by stock: a party counts as its people", "[domain][stock]") {
  sale_by_stock g{12, 1};
  g.apply();
  g.control(event_action::pause);
  for (int i = 0; i < 5; ++i) {
    auto n = std::to_string(i);
    g.joins("leader" + n, {"x" + n, "y" + n, "z" + n});
  }
  CHECK(g.board().servable == 1 + 3);
  g.control(event_action::resume);
  CHECK(g.inside() == 3);
  g.leaves("leader0");
  CHECK(g.inside() == 3);
  CHECK(g.state("leader3") == ticket_state::admitted);
}

TEST_CASE("admission by stock: nothing is reserved for people who have their seats", "[domain][stock]") {
  sale_by_stock g{2, 1};
  SECTION("who stay inside") {
    g.file.keep_active_after_booking = true;
    g.apply();
    g.enters("ann");
    REQUIRE(g.books("ann", 1) == errc::ok);
  }
  SECTION("who join again, and do not even claim") {
    g.apply();
    g.enters("ann");
    REQUIRE(g.books("ann", 1) == errc::ok);
    g.joins("ann");
  }
  SECTION("who booked before the setting was switched on") {
    g.file.keep_active_after_booking = true;
    g.file.admission.admit_by_stock = false;
    g.apply();
    g.enters("ann");
    REQUIRE(g.books("ann", 1) == errc::ok);
    g.file.admission.admit_by_stock = true;
    g.apply();
  }
  SECTION("who booked at feature level 4") {
    g.now.level = 4;
    g.file.keep_active_after_booking = true;
    g.apply();
    g.enters("ann");
    REQUIRE(g.books("ann", 1) == errc::ok);
    g.now.level = 5;
  }
  g.joins("bob");
  g.joins("cho");
  CHECK(g.inside() == 2);
  CHECK(g.state("bob") == ticket_state::admitted);
  CHECK(g.state("cho") == ticket_state::waiting);
}

TEST_CASE("limit and admission by stock: hold for random mixes of parties", "[domain][party][stock]") {
  constexpr unsigned people = 6;
  constexpr std::uint32_t limit = 2;
  constexpr std::uint32_t capacity = 9;
  auto name = [](unsigned person) { return "u" + std::to_string(person); };
  for (unsigned seed = 1; seed <= 30; ++seed) {
    INFO("seed " << seed);
    std::mt19937 random{seed};
    auto below = [&](unsigned end) { return static_cast<unsigned>(random() % end); };
    sale_by_stock g{capacity, limit};
    g.file.keep_active_after_booking = seed % 2 == 0;
    g.file.admission.admit_by_stock = seed % 3 != 0;
    g.apply();

    struct purchase {
      unsigned leader = 0;
      unsigned party = 0; // a bit for each person
      std::uint8_t number = 0;
      std::uint32_t seats = 0;
    };

    std::vector<purchase> bought;
    std::vector<unsigned> party_of(people);
    for (int step = 0; step < 120; ++step) {
      auto person = below(people);
      auto user = name(person);
      auto state = g.ticket_of(user) ? g.state(user) : ticket_state::left;
      if (!bought.empty() && below(8) == 0) {
        std::swap(bought[below(static_cast<unsigned>(bought.size()))], bought.back());
        g.get<reservation_reply>(session_of(name(bought.back().leader)),
                                 cancel_reservation{group::reservation_named(bought.back().number), true});
        bought.pop_back();
      } else if (is_terminal(state)) {
        join c{user};
        party_of[person] = 1u << person;
        for (unsigned other = 0; other < people; ++other)
          if (other != person && below(5) == 0) {
            c.party.push_back(name(other));
            party_of[person] |= 1u << other;
          }
        g.run(g.queue, c);
      } else if (below(5) == 0) {
        g.leaves(user);
      } else if (state == ticket_state::admitted) {
        g.claims(user);
      } else if (auto seats = 1 + below(3); state == ticket_state::active && g.books(user, seats) == errc::ok) {
        bought.push_back({person, party_of[person], g.holds_made, seats});
      }
      g.wait(200ms);

      // Hall's condition: the seats can be divided if and only if no set of people has bought more than its limits.
      bool can_be_divided = true;
      for (unsigned set = 1; set < 1u << people; ++set) {
        std::uint32_t seats = 0;
        for (const auto& p : bought)
          seats += (p.party & ~set) == 0 ? p.seats : 0;
        can_be_divided = can_be_divided && seats <= limit * static_cast<std::uint32_t>(std::popcount(set));
      }
      REQUIRE(can_be_divided);

      // Whoever waits does so because the people inside could still buy all that is free.
      std::uint32_t sold = 0;
      for (const auto& p : bought)
        sold += p.seats;
      std::uint32_t could_buy = 0;
      const auto& room = g.the_event().room();
      for (const auto& [ticket, visit] : room.visits())
        could_buy += limit * (1 + room.together().others_with(ticket));
      REQUIRE((room.count().waiting == 0 || capacity - sold <= could_buy));
    }
    CHECK(g.longest_entry <= 8);
  }
}

} // namespace party_limit_test
