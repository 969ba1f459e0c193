// Cancelling one area.
#include "support/listed_sale.hpp"

namespace area_cancellation_test {

using namespace sluice;
using namespace sluice::test;
using parts = std::vector<wanted_part>;

namespace {

/// A place in art costs 50.00.
struct art_sale : listed_sale {
  art_sale() {
    area_at(art).category = 0;
    area_at(art).waiting_list = true;
    area_at(art).capacity = 5;
    file.limit_per_user = 3;
    apply();
  }

  void cancels() { get<done>(queue, cancel_area{"art", "the teacher is ill", "root", "r1"}); }
};

} // namespace

TEST_CASE_METHOD(art_sale, "area cancellation: takes only that area out of holds and bookings", "[domain][exchange]") {
  auto mixed = buys("ann", {seats(1, {0}), places(art, 2)});
  auto alone = buys("bob", {one(art)});
  auto other = buys("cho", {one(maths)});
  enter("dan");
  auto held = holds("dan", {one(lab), one(art)});
  auto gone = holds("dan", {one(art)});
  auto waits = lists("eve", {"art"});
  SECTION("by command") {
    cancels();
  }
  SECTION("by file") {
    area_at(art).cancelled = true;
    apply();
  }
  settles();
  CHECK(booked("ann", mixed) == parts{seats(1, {0})});
  CHECK(booking("ann", mixed).refunds.at(0).amount == 10'000);
  CHECK(booking("ann", mixed).refunds.at(0).source == refund_source::event);
  CHECK(booking("bob", alone).state == reservation_state::refund_pending);
  CHECK(booking("cho", other).refunds.empty());
  CHECK(of("dan").state().holds.at(held.hold).amount == 0);
  CHECK(refused(session_of("dan"), release_hold{visits.at("dan").id, gone.hold}) == errc::hold_lapsed);
  CHECK(state(waits) == waiting_state::closed);
  CHECK(the_area(art).counts() == stock_counts{});
  CHECK(head().sales.revenue == 5'000);
  CHECK(all<event_changed>().back().what == "area_cancellation_finished");
  CHECK(is_refused("dan", {one(art)}).why == errc::event_closed);
  enter("ann");
  holds("ann", {places(floor, 2)});
}

TEST_CASE_METHOD(art_sale, "area cancellation: an exchange and a hold cannot both use the room of a cancelled place",
                 "[domain][exchange]") {
  now.level = GENERATE(pin_level, pending_exchange_level);
  enter("ann");
  holds("ann", {places(floor, 2)});
  auto place = holds("ann", {one(art)});
  auto answers = run_entry({{queue, cancel_area{"art", "the teacher is ill", "root", "r1"}},
                            {session_of("ann"), swap_held("ann", place.hold, {one(art)}, {one(lab)})},
                            {session_of("ann"), wish("ann", {one(maths)})}});
  CHECK(std::holds_alternative<hold_reply>(answers.at(1).value_or(refusal{})));
  // The released level must keep its result, so that its logs replay.
  CHECK(std::holds_alternative<hold_reply>(answers.at(2).value_or(refusal{})) == (now.level < pending_exchange_level));
}

TEST_CASE_METHOD(art_sale, "area cancellation: a payment under way ends first", "[domain][exchange]") {
  enter("ann");
  auto h = holds("ann", {seats(1, {0}), one(art)});
  auto id = begin_payment("ann", h);
  cancels();
  settles();
  CHECK(booking("ann", id).state == reservation_state::paying);
  SECTION("it succeeds, and the area is refunded") {
    settle("ann", charge_step::authorise, charge_outcome::done);
    settle("ann", charge_step::capture, charge_outcome::done);
    CHECK(booked("ann", id) == parts{seats(1, {0})});
    CHECK(head().sales.revenue == 5'000);
  }
  SECTION("it fails, and the hold returns without the area") {
    settle("ann", charge_step::authorise, charge_outcome::refused);
    CHECK(of("ann").state().holds.at(h.hold).amount == 5'000);
  }
  CHECK(the_area(art).counts() == stock_counts{});
  CHECK(of("ann").state().cancelled_areas.empty());
}

TEST_CASE_METHOD(art_sale, "area cancellation: an older file sells the area again only by force",
                 "[domain][exchange]") {
  buys("ann", {one(art)});
  CHECK(refused(queue, cancel_area{"nothing", "why"}) == errc::block_unknown);
  cancels();
  define_event forced{file, 42, "test", {}, true};
  CHECK(refused(queue, forced) == errc::event_in_sale); // ann is still to be refunded
  settles();
  CHECK(refused(queue, define_event{file, 42, "test"}) == errc::event_in_sale);
  auto dearer = file;
  dearer.areas.back().cancelled = true;
  dearer.categories[0].price = 6'000;
  define(dearer);
  CHECK(the_area(art).counts().available == 0);
  get<event_reply>(queue, forced);
  CHECK(the_area(art).counts().available == 5);
}

TEST_CASE_METHOD(art_sale, "area cancellation: goes on in steps, and misses nobody who joins again",
                 "[domain][exchange]") {
  area_at(art).capacity = 150;
  apply();
  for (int i = 0; i < 150; ++i)
    buys(("u" + std::to_string(i)).c_str(), {one(art)});
  cancels();
  settles();
  CHECK(charges.size() == refunds_in_flight_max);
  enter("u149");
  for (int i = 0; i < 100; ++i)
    settle("u" + std::to_string(i), charge_step::refund, charge_outcome::done);
  settles();
  CHECK(head().sales.sold == 0);
  CHECK_FALSE(head().cancelled_areas);
}

} // namespace area_cancellation_test
