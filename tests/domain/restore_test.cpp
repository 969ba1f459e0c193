// Payments that are found after a restore from a backup.
#include "base/core/text/text_id.hpp"
#include "support/paid_sale.hpp"

namespace restore_test {

using namespace sluice;
using namespace sluice::domain;
using namespace std::chrono_literals;
using test::group;
using test::paid_sale;

namespace {

struct restored_sale : paid_sale {
  restored_sale() { get<done>(event_ref, note_mismatches{{1, "restored", {{1}, {3}}, true}}); }

  restore_payment found() const {
    return {lost,       hold_named(9),   {places(3, 2), seats(1, {6, 5})}, 11'400, "EUR", payment_method::redirect,
            {"stripe"}, {"cs_9", "pi_9"}};
  }

  std::string owner_of(const reservation_id& id) {
    auto said = the_event().ask(now, ask_owner{id});
    return std::holds_alternative<owner_reply>(said) ? std::get<owner_reply>(said).user : "nobody";
  }

  reservation_id lost{{0, 0, 0, 0, 0, 1, 0xAB}};
  entity_ref keeper = entity_ref::of_session(number, restored_owner(lost));
  entity_ref bob = entity_ref::of_session(number, "bob");
};

} // namespace

TEST_CASE("restore: no buyer can have the id of a restored payment's owner", "[domain][restore]") {
  auto owner = restored_owner(group::reservation_named(1));
  CHECK_FALSE(is_valid_user(owner));
  CHECK(std::all_of(owner.begin(), owner.end(), [](char c) { return c >= ' ' && c <= '~'; }));
  CHECK(is_restored_owner(owner));
  CHECK_FALSE(is_restored_owner(owner.substr(0, 128)));
}

TEST_CASE("restore: a restored booking can be found and refunded like any other", "[domain][restore]") {
  restored_sale g;
  CHECK(g.owner_of(g.first) == "alice"); // by her queue entry
  CHECK(g.owner_of(g.lost) == "nobody");
  auto answers = g.run_together(g.keeper, {g.found(), g.found()});
  auto booked = std::get<reservation_reply>(answers[0].value());
  CHECK(booked.state == reservation_state::confirmed);
  CHECK(price_of(booked.parts) == 11'400);
  CHECK(g.all<reservation_moved>().back().restored);
  CHECK(g.times(reservation_state::confirmed) == 1);
  CHECK(g.owner_of(g.lost) == g.keeper.user);
  CHECK(g.owner_of(reservation_id{booked.hold.bytes}) == g.keeper.user);
  CHECK(g.head().sales.sold == 4);

  auto twin = g.found();
  twin.reservation.bytes[7] = 1;
  twin.parts = {group::places(3, 2)};
  CHECK(g.refused(entity_ref::of_session(group::number, restored_owner(twin.reservation)), twin) ==
        errc::order_conflict);

  g.get<reservation_reply>(g.keeper, refund_reservation{g.lost, "1", {group::seats(1, {5}), group::places(3, 1)}});
  CHECK(g.open_charge(charge_step::refund).details->ref == g.found().ref);
  CHECK(g.refused(g.keeper, assign_reservation{g.lost, "bob"}) == errc::payment_running);
  g.accept_refund(refund_state::succeeded, g.keeper.user);
  CHECK(g.block(1).counts().confirmed == 1);
  CHECK(g.the_area(3).counts().confirmed == 1);
  CHECK(g.head().sales.revenue == 5'700);
}

TEST_CASE("restore: a payment cannot take the id of a buyer's hold", "[domain][restore]") {
  paid_sale g{std::string{external_payment}, 6};
  auto held = make_routed_id<hold_id>({}, group::number, {7}, {1}); // names Alice's queue entry
  g.get<hold_reply>(g.alice, request_hold{{"seat"}, g.alice_visit, held, {group::seats(1, {7})}});
  SECTION("that is open") {}
  SECTION("that is booked") {
    g.get<reservation_reply>(g.alice, book_external{held, g.first, "order-1", 5'000});
  }
  g.get<done>(g.event_ref, note_mismatches{{1, "restored", {{2}}, true}});

  restore_payment order{.reservation = {held.bytes},
                        .parts = {group::seats(2, {0})},
                        .method = payment_method::external,
                        .order_id = "order-2"};
  auto keeper = [&order] { return entity_ref::of_session(group::number, restored_owner(order.reservation)); };
  CHECK(g.refused(keeper(), order) == errc::order_conflict);
  order.hold = make_routed_id<hold_id>({}, group::number, {8}, {1}); // as a bridge draws it
  CHECK(g.refused(keeper(), order) == errc::order_conflict);
  CHECK(g.block(2).counts().confirmed == 0);

  order.reservation.bytes[7] = 1; // another id with her queue entry
  CHECK(g.get<reservation_reply>(keeper(), order).state == reservation_state::confirmed);
  CHECK(g.block(2).counts().confirmed == 1);
}

TEST_CASE("restore: a payment ends the hold that its buyer has for the same items", "[domain][restore]") {
  paid_sale g{"stripe", hold_check_level};
  auto hold = [&g](std::uint8_t name, std::vector<wanted_part> parts) {
    auto id = make_routed_id<hold_id>({}, group::number, {name}, {1});
    g.get<hold_reply>(g.alice, request_hold{{std::to_string(name)}, g.alice_visit, id, std::move(parts)});
    return id;
  };
  g.get<done>(g.alice, release_hold{g.alice_visit, group::hold_named(1)});
  auto other = hold(7, {group::places(3, 1)});
  auto paid = hold(8, {group::seats(1, {6, 7}), group::places(3, 1)});
  g.get<done>(g.event_ref, note_mismatches{{1, "restored", {{1}, {3}}, true}});

  restore_payment lost{.reservation = make_routed_id<reservation_id>({}, group::number, {9}, {1}),
                       .parts = {group::seats(1, {6})},
                       .method = payment_method::card};
  auto keeper = entity_ref::of_session(group::number, restored_owner(lost.reservation));
  CHECK(g.refused(keeper, lost) == errc::seat_not_available);
  lost.parts = {group::places(3, 1), group::seats(1, {7, 6})};
  CHECK(g.get<reservation_reply>(keeper, lost).state == reservation_state::confirmed);
  CHECK(g.block(1).counts().confirmed == 2);
  CHECK(g.the_area(3).counts().held == 1);
  CHECK(g.refused(g.alice, release_hold{g.alice_visit, paid}) == errc::hold_lapsed);
  g.get<done>(g.alice, release_hold{g.alice_visit, other});
}

TEST_CASE("restore: all of a payment's seats are booked, or none", "[domain][restore]") {
  restored_sale g;
  auto why = [&](std::vector<wanted_part> parts) {
    auto wish = g.found();
    wish.parts = std::move(parts);
    return g.refused(g.keeper, wish);
  };
  CHECK(why({group::seats(1, {3, 4}), group::places(3, 2)}) == errc::seat_not_available);
  CHECK(why({group::seats(1, {4}), group::places(3, 51)}) == errc::seat_not_available);
  CHECK(why({group::seats(1, {4}), group::seats(2, {0})}) == errc::action_not_allowed);
  CHECK(why({group::seats(1, {10})}) == errc::seat_unknown);
  CHECK(why({group::seats(9, {0})}) == errc::seat_unknown);
  CHECK(why({group::seats(1, {4, 4})}) == errc::bad_value);
  CHECK(g.refused(g.alice, g.found()) == errc::bad_value);
  CHECK(g.block(1).counts().available == 6);
  CHECK(g.the_area(3).counts().available == 50);
  CHECK(g.of(g.keeper.user).state().empty());
  CHECK(g.owner_of(g.lost) == "nobody");
  CHECK(g.get<reservation_reply>(g.keeper, g.found()).state == reservation_state::confirmed);
}

TEST_CASE("restore: a payment without seats is undone at the provider", "[domain][restore]") {
  restored_sale g;
  auto wish = g.found();
  wish.parts.clear();
  CHECK(g.get<reservation_reply>(g.keeper, wish).state == reservation_state::failed);
  CHECK(g.head().payments.charges_open == 1);
  g.report(charge_step::cancel, payment_state::voided, {}, g.keeper.user);
  CHECK(g.head().sales.sold == 0);
  g.check_quiet();
}

TEST_CASE("restore: an assigned booking is its buyer's own", "[domain][restore]") {
  restored_sale g;
  g.show.notices = notice_languages::english;
  g.show.limit_per_user = 4;
  g.define(g.show);
  g.get<reservation_reply>(g.keeper, g.found());
  CHECK(g.refused(g.keeper, assign_reservation{g.lost, ""}) == errc::bad_id);
  g.get<reservation_reply>(g.keeper, assign_reservation{g.lost, "bop"}); // a typing error
  g.now.level = announcements_level;
  g.get<done>(g.event_ref, message_holders{"Doors", "At seven.", {}, "root", "r1"});
  g.wait(std::chrono::seconds{1});
  REQUIRE_FALSE(g.of("bop").state().announcements == announcement_inbox{});
  auto assigned =
      g.get<reservation_reply>(entity_ref::of_session(group::number, "bop"), assign_reservation{g.lost, "bob"});
  CHECK(g.refused(g.keeper, assign_reservation{g.lost, "bop"}) == errc::action_not_allowed);
  CHECK(g.get<reservation_reply>(g.keeper, g.found()) == assigned);
  CHECK(g.owner_of(g.lost) == "bob");
  CHECK(g.times(reservation_state::confirmed) == 1);
  CHECK(g.of("bop").state() == session_state{}); // as after its eviction
  CHECK(std::get<refusal>(*g.hold("bob", g.admit("bob"), 2, {group::seats(2, {0})})).why == errc::limit_per_user);
  CHECK(g.get<reservation_reply>(g.bob, cancel_reservation{g.lost}).state == reservation_state::refund_pending);
  CHECK(g.head().sales.sold == 0);
}

TEST_CASE("restore: a booking replaces its buyer's record of the same payment only if that has failed",
          "[domain][restore]") {
  paid_sale g{"external"};
  g.get<reservation_reply>(g.alice, begin_external_checkout{group::hold_named(1), g.first, 10s});
  g.get<done>(g.event_ref, note_mismatches{{1, "restored", {{1}}, true}});
  auto keeper = entity_ref::of_session(group::number, restored_owner(g.first));
  g.get<reservation_reply>(keeper, restore_payment{.reservation = g.first,
                                                   .hold = group::hold_named(9),
                                                   .parts = {group::seats(1, {8})},
                                                   .amount = 5'000,
                                                   .method = payment_method::external,
                                                   .order_id = "A"});
  CHECK(g.refused(keeper, assign_reservation{g.first, "alice"}) == errc::action_not_allowed);
  CHECK(g.look(g.first, keeper.user).state == reservation_state::confirmed);
  g.wait(10s);
  g.get<reservation_reply>(keeper, assign_reservation{g.first, "alice"});
  CHECK(g.look().order_id == "A");
}

TEST_CASE("restore: a cancelled event refunds restored bookings, whenever they come", "[domain][restore]") {
  restored_sale g;
  bool is_late = GENERATE(true, false);
  if (!is_late)
    g.get<reservation_reply>(g.keeper, g.found());
  g.get<done>(g.event_ref, cancel_event{"storm"});
  g.wait(3s);
  if (is_late)
    g.get<reservation_reply>(g.keeper, g.found());
  CHECK(g.open_charge(charge_step::refund).amount == 11'400);
  CHECK(g.head().sales.sold == 0);
  CHECK(g.longest_entry <= 10); // a removal in the same entry is decided after that
}

} // namespace restore_test
