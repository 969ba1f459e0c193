// The checks of `sluice-bench onsale` find each kind of fault.
#include "sluice-bench/scenarios/onsale_ledger.hpp"

#include <catch2/catch.hpp>

namespace onsale_ledger_test {

using namespace sluice::bench::onsale;

TEST_CASE("onsale: contradictions in what people were told", "[bench]") {
  std::vector<person_record> people(3); // the third never joined
  auto& ann = people[0];
  auto& bob = people[1];
  ann.ticket = 1;
  ann.join_sent = 20;
  ann.join_acknowledged = 40;
  ann.waiting_at = 5;
  ann.admitted_at = 7;
  ann.seats[0].set("A-1");
  bob.ticket = 2;
  bob.join_sent = 10; // earlier, but the two joins overlap
  bob.join_acknowledged = 30;
  bob.admitted_at = 6; // ann may have heard of this version later
  bob.seats[0].set("A-2");
  std::vector<std::string> confirmed{"A-2", "A-1"};
  REQUIRE(contradictions(people, confirmed).empty());

  std::string expected;
  std::vector<std::string> guest_seats{"G-1"};
  confirmed.insert(confirmed.begin(), "G-1");
  SECTION("a number given twice") {
    ann.ticket = 2;
    expected = "queue numbers given twice: 1";
  }
  SECTION("a later join in front") {
    bob.join_acknowledged = 19;
    expected = "people queued behind somebody who joined later: 1";
  }
  SECTION("an admission out of turn") {
    bob.admitted_at = 5;
    expected = "people admitted while somebody in front was waiting: 1";
  }
  SECTION("a seat sold twice") {
    bob.seats[1].set("A-1");
    expected = "seats sold twice: 1";
  }
  SECTION("a seat sold to a guest too") {
    guest_seats.emplace_back("A-1");
    expected = "seats sold twice: 1";
  }
  SECTION("a lost booking") {
    confirmed.pop_back();
    expected = "seats confirmed to a buyer but not in the cluster: 1";
  }
  SECTION("a booking that nobody knows of") {
    confirmed.emplace_back("A-3");
    expected = "seats confirmed in the cluster but to no buyer: 1";
  }
  CHECK(contradictions(people, confirmed, guest_seats) == std::vector{expected});
}

TEST_CASE("onsale: a version is outdated by the first later admission", "[bench]") {
  shared_array<progress> shared{1};
  auto& run = shared[0];
  run.note_admission(5, 100);
  run.note_admission(9, 200);
  run.note_admission(7, 300); // from a node that is behind
  CHECK(run.outdated_at(4) == 100);
  CHECK(run.outdated_at(5) == 200);
  CHECK(run.outdated_at(8) == 200);
  CHECK(run.outdated_at(9) == 0);
}

TEST_CASE("onsale: incidents beyond the table count as errors", "[bench]") {
  shared_array<client_record> shared{1};
  auto& client = shared[0];
  for (int i = 0; i < 100; ++i)
    client.note("kind " + std::to_string(i % 70), false);
  CHECK(client.incidents.front().count == 2);
  CHECK_FALSE(client.incidents.front().is_error);
  CHECK(client.incidents.back().count == 7);
  CHECK(client.incidents.back().is_error);
}

} // namespace onsale_ledger_test
