// Ticket types: prices, defaults and quotas, from the hold to the refund and through a restore.
#include "domain/model/payment/restores.hpp"
#include "support/ruled_sale.hpp"

namespace ticket_types_test {

using namespace sluice;
using namespace sluice::test;
using namespace std::chrono_literals;

namespace {

/// Block A and the floor cost 50.00 for adults and 15.00 for children, of whom there may be three.
struct theatre : ruled_sale {
  theatre() {
    area_at(floor).category = 0;
    file.buyer_groups = {{"club", "Club", {"CLUB-27"}}};
    file.ticket_types = {{"member", "Member", {}, {{"front", 3'000}}, {}, {"club"}},
                         {"adult", "Adult", {}, {{"front", 5'000}}},
                         {"child", "Child", {}, {{"front", 1'500}}, 3}};
    apply();
    enter("ann");
    enter("bob");
  }

  static wanted_part children(std::uint32_t count) {
    return typed(places(floor, count), std::vector<std::string>(count, "child"));
  }
};

} // namespace

TEST_CASE("ticket types: each item has its own type and price", "[domain][rules]") {
  theatre g;
  auto h = g.holds("ann", {theatre::typed(group::seats(1, {1, 0}), {"child", ""}), group::seats(2, {0}),
                           theatre::typed(group::places(3, 3), {"child", "adult", ""})});
  CHECK(items_of(h.parts) == std::vector<line_item>{{{1}, false, 0, 1, 0, "adult", 5'000},
                                                    {{1}, false, 1, 1, 0, "child", 1'500},
                                                    {{2}, false, 0, 1, 1, "", 0},
                                                    {{3}, true, 0, 2, 0, "adult", 5'000},
                                                    {{3}, true, 0, 1, 0, "child", 1'500}});
  CHECK(h.amount == 18'000);
  g.file.ticket_types[2].prices[0].price = 1'900;
  g.apply();
  g.begin_payment("ann", h);
  CHECK(g.charges.at(0).amount == 18'000);
}

TEST_CASE("ticket types: the default is the first that the buyer can get", "[domain][rules]") {
  theatre g;
  g.file.ticket_types[0].quota = 2;
  g.apply();
  g.enter(join{"cho", false, {}, "CLUB-27"});
  CHECK(g.holds("cho", {group::places(3, 3)}).parts[0].places ==
        std::vector<typed_places>{{"adult", 1, 5'000}, {"member", 2, 3'000}});
  CHECK(g.is_refused("ann", {theatre::typed(group::seats(1, {0}), {"member"})}).why == errc::not_eligible);
  CHECK(g.is_refused("ann", {theatre::typed(group::seats(1, {0}), {"dog"})}).why == errc::ticket_type_unknown);
  CHECK(g.is_refused("ann", {theatre::typed(group::seats(2, {0}), {"child"})}).why == errc::ticket_type_unknown);
  CHECK(g.is_refused("ann", {theatre::typed(group::seats(1, {0, 1}), {"child"})}).why == errc::bad_value);
}

TEST_CASE("quotas: they are taken and freed with the seats", "[domain][rules]") {
  theatre g;
  auto first = g.holds("ann", {theatre::children(3)});
  auto why = g.is_refused("bob", {theatre::children(1)});
  CHECK(why.why == errc::ticket_type_sold_out);
  CHECK(why.rule == broken_rule{rule_kind::ticket_type, "child", "Child", 3, item_ref{{3}}});

  SECTION("released") {
    g.release("ann", first.hold);
  }
  SECTION("with the visit") {
    g.leave("ann");
  }
  SECTION("expired, without a call of the buyer") {
    g.pass(300s);
    g.pulse_all();
  }
  SECTION("pinned beyond the hold's end, then declined") {
    g.pass(299s);
    g.begin_payment("ann", first);
    g.pass(2s);
    g.pulse_all();
    CHECK(g.taken("child") == 3);
    g.settle("ann", charge_step::authorise, charge_outcome::refused);
  }
  SECTION("cancelled") {
    g.refund("ann", g.book("ann", first), {});
  }
  SECTION("cancelled, and the refund is stuck") {
    auto id = g.book("ann", first);
    g.refund("ann", id, {});
    g.pass(6min);
    g.settle("ann", charge_step::refund, charge_outcome::unknown);
    REQUIRE(g.of("ann").state().reservations.at(id).state == reservation_state::stuck);
  }
  CHECK(g.taken("child") == 0);
  g.holds("bob", {theatre::children(3)});
}

TEST_CASE("quotas: buyers of one entry share what is left, and a failed hold keeps none", "[domain][rules]") {
  theatre g;
  auto answers = g.run_entry({{theatre::session_of("ann"), g.wish("ann", {theatre::children(2)})},
                              {theatre::session_of("bob"), g.wish("bob", {theatre::children(2)})}});
  CHECK(std::holds_alternative<hold_reply>(*answers[0]));
  CHECK(std::get<refusal>(*answers[1]).why == errc::ticket_type_sold_out);
  g.holds("ann", {group::seats(1, {0})});
  CHECK(g.is_refused("bob", {theatre::typed(group::seats(1, {0}), {"child"})}).why == errc::seat_not_available);
  CHECK(g.taken("child") == 2);
}

TEST_CASE("quotas: one that is added during the sale counts what was sold", "[domain][rules]") {
  theatre g;
  g.book("ann", g.holds("ann", {group::places(3, 2)}));
  g.file.ticket_types[1].quota = 1;
  g.apply();
  CHECK(g.is_refused("bob", {theatre::typed(group::places(3, 1), {"adult"})}).why == errc::ticket_type_sold_out);
}

TEST_CASE("ticket types: an item is refunded at its own price", "[domain][rules]") {
  theatre g;
  auto id = g.book("ann", g.holds("ann", {theatre::typed(group::seats(1, {0, 1}), {"adult", "child"}),
                                          theatre::typed(group::places(3, 3), {"adult", "adult", "child"})}));
  CHECK(g.refund("ann", id, {group::seats(1, {1})}).refunds.back().amount == 1'500);
  CHECK(g.refund("ann", id, {theatre::typed(group::places(3, 1), {"adult"})}).refunds.back().amount == 5'000);
  CHECK(g.taken("child") == 1);
  auto rest = g.refund("ann", id, {group::places(3, 1)}); // the cheapest
  CHECK(rest.refunds.back().amount == 1'500);
  CHECK(price_of(rest.parts) == 10'000);
  CHECK(g.the_event().head().routing == type_counts{{"adult", 2}});
  CHECK(g.refused(theatre::session_of("ann"), refund_reservation{id, "no child left", {theatre::children(1)}}) ==
        errc::bad_value);
}

TEST_CASE("ticket types: best available respects types, prices and rules", "[domain][rules]") {
  theatre g;
  auto h = g.holds("ann", {group::places(theatre::art, 1)}, best_wish{2, {}, {}, 0, false, {"adult", "child"}});
  CHECK(h.amount == 6'500);
  CHECK(count_of(h.parts) == 3);
  CHECK(g.holds("ann", {}, best_wish{1, "front", 1'500, 0, false, {"child"}}).amount == 1'500);
  CHECK(g.holds("ann", {}, best_wish{1, {}, 4'999}).parts.at(0).block == block_number{2});
  CHECK(g.is_refused("bob", {}, best_wish{1, "front", 4'999}).why == errc::not_enough_seats);
  auto why = g.is_refused("bob", {}, best_wish{2, "front", {}, 0, false, {"child", "child"}});
  CHECK(why.rule == broken_rule{rule_kind::ticket_type, "child", "Child", 3});
  CHECK(g.is_refused("bob", {}, best_wish{2, {}, {}, 0, false, {"child"}}).why == errc::bad_value);
}

TEST_CASE("ticket types: best available says that a quota is used up, whichever category is first", "[domain][rules]") {
  theatre g;
  g.file.ticket_types[2].prices = {{"free", 0}};
  g.file.ticket_types[2].quota = 0;
  g.apply();
  CHECK(g.is_refused("ann", {}, best_wish{1, {}, {}, 0, false, {"child"}}).why == errc::ticket_type_sold_out);
}

TEST_CASE("ticket types: a restored payment keeps its types, and counts against quota and rules", "[domain][rules]") {
  theatre g;
  g.area_at(theatre::art).limit_per_user = 1;
  g.apply();
  auto id = g.fresh_id<reservation_id>();
  auto owner = theatre::session_of(restored_owner(id));
  g.get<done>(g.queue, note_mismatches{stop_for_restore(*g.the_event().head().placement.placed, true, false)});
  restore_payment lost{
      id, {}, {theatre::typed(group::seats(1, {3, 2}), {"child", "adult"}), group::places(theatre::art, 1)}, 6'500};
  auto restored = g.get<reservation_reply>(owner, lost);
  CHECK(restored.parts.at(0).seats == std::vector<held_seat>{{2, 0, 5'000, "adult"}, {3, 0, 1'500, "child"}});
  g.get<reservation_reply>(owner, assign_reservation{id, "ann"});
  CHECK(g.taken("child") == 1);
  CHECK(g.is_refused("ann", {group::places(theatre::art, 1)}).why == errc::limit_per_user);
  g.refund("ann", id, {});
  CHECK(g.the_event().head().routing.empty());
}

TEST_CASE("items: an exchange asks the blocks only for what it does not give", "[domain][rules]") {
  auto gives = parts_of({{{1}, false, 4, 1, 0, "adult", 50}, {{3}, true, 0, 2, 0, "adult", 50}});
  auto takes = parts_of({{{1}, false, 4, 1, 0, "child", 15}, {{1}, false, 5, 1}, {{3}, true, 0, 3}});
  CHECK(wanted_of(net_parts(takes, gives)) == std::vector{group::seats(1, {5}), group::places(3, 1)});
}

} // namespace ticket_types_test
