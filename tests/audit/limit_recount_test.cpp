// The recount of limits, on feeds of the machines and on feeds that break the limit.
#include "services/audit/verify/limit_recount.hpp"
#include "support/queue_sale.hpp"

namespace limit_recount_test {

using namespace sluice;
using namespace sluice::test;

namespace {

std::uint64_t seats_over(const queue_sale& g) {
  audit::limit_recount recount;
  for (const auto& f : g.facts)
    recount.take(f);
  return recount.seats_over_limit(g.file.limit_per_user);
}

} // namespace

TEST_CASE("limit recount: finds what a party bought beyond its limits at feature level 4", "[audit]") {
  queue_sale g;
  g.now.level = 4;
  g.apply();
  g.enters("ann");
  REQUIRE(g.books("ann", 2) == errc::ok);
  g.joins("ann");
  g.leaves("ann");
  g.enters("bob", {"ann"});
  REQUIRE(g.books("bob", 4) == errc::ok);
  CHECK(seats_over(g) == 2);

  g.now.level = 5;
  refund_reservation one;
  one.reservation = group::reservation_named(2);
  one.key = "one";
  one.parts = {group::places(1, 1)};
  g.get<reservation_reply>(entity_ref::of_session(group::number, "bob"), one);
  CHECK(seats_over(g) == 1);
  g.get<reservation_reply>(entity_ref::of_session(group::number, "ann"),
                           cancel_reservation{group::reservation_named(1), true});
  CHECK(seats_over(g) == 0);
}

TEST_CASE("limit recount: moves earlier seats to make room, and accepts a limit that was lowered", "[audit]") {
  queue_sale g;
  g.apply();
  g.enters("ann", {"bob"});
  REQUIRE(g.books("ann", 2) == errc::ok); // the recount first gives both to ann
  g.enters("ann");
  REQUIRE(g.books("ann", 1) == errc::ok);
  g.file.limit_per_user = 1;
  g.apply();
  g.enters("cho");
  REQUIRE(g.books("cho", 1) == errc::ok);
  CHECK(seats_over(g) == 0);

  auto forged = g.all<reservation_moved>().back();
  forged.reservation = group::reservation_named(99);
  forged.hold = group::hold_named(99);
  g.facts.emplace_back(forged);
  CHECK(seats_over(g) == 1);
}

TEST_CASE("limit recount: follows exchanges, and does not count a cancelled area", "[audit]") {
  queue_sale g;
  g.apply();
  g.enters("ann");
  REQUIRE(g.books("ann", 2) == errc::ok);
  auto booked = g.all<reservation_moved>().back();
  items_exchanged more{booked.reservation, booked.hold, "ann", {}, {}, booked.parts};
  more.parts.push_back({{2}, true, {}, 1});
  g.facts.emplace_back(more);
  CHECK(seats_over(g) == 1);
  rules_defined rules;
  rules.rules.areas.push_back({.block = {2}, .cancelled = true});
  g.facts.emplace_back(rules);
  CHECK(seats_over(g) == 0);
}

} // namespace limit_recount_test
