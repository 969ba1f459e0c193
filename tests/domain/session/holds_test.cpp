#include "domain/session/buyer_fixture.hpp"

#include <catch2/catch.hpp>

namespace holds_test {

using namespace sluice;
using namespace sluice::domain;
using namespace std::chrono_literals;
using test::buyer_fixture;

TEST_CASE_METHOD(buyer_fixture, "session_holds: a hold lapses at its deadline, in all of its blocks",
                 "[domain][session]") {
  add_hold(1, {places_in(1, 1), places_in(2, 1)}, 60s);
  add_hold(2, {places_in(1, 1)}, 90s);
  next_entry(60s - 1ms);
  CHECK_FALSE(holds.lapse_due(ctx));
  next_entry(1ms);
  CHECK(holds.lapse_due(ctx));
  CHECK(told<area_message, release_hold_part>().size() == 2);
  CHECK(buyer.unknown_hold(hold_no(1)).why == errc::hold_lapsed);
  CHECK(holds.contains(hold_no(2)));
}

TEST_CASE_METHOD(buyer_fixture, "session_holds: a later hold can lapse first", "[domain][session]") {
  add_hold(1, {places_in(1, 1)}, 10min);
  CHECK_FALSE(holds.lapse_due(ctx));
  add_hold(2, {places_in(1, 1)}, 1min);
  next_entry(1min);
  CHECK(holds.lapse_due(ctx));
  CHECK(holds.has_lapsed(hold_no(2)));
}

TEST_CASE_METHOD(buyer_fixture, "session_holds: an extension moves the deadline in the blocks too",
                 "[domain][session]") {
  add_hold(1, {places_in(1, 1)}, 1min);
  holds.extend(ctx, hold_no(1), now.log + 2min, "first");
  auto extensions = told<area_message, extend_hold_part>();
  REQUIRE(extensions.size() == 1);
  CHECK(extensions[0].deadline == now.log + 2min);
  CHECK(holds.at(hold_no(1)).expires == now.wall + 2min);
  next_entry(1min);
  CHECK_FALSE(holds.lapse_due(ctx));
}

TEST_CASE_METHOD(buyer_fixture, "session_holds: remembers only the latest releases", "[domain][session]") {
  for (std::uint8_t n = 0; n <= session_holds::released_max; ++n) {
    add_hold(n, {places_in(1, 1)});
    holds.release(ctx, hold_no(n));
  }
  CHECK_FALSE(holds.was_released(hold_no(0)));
  CHECK(holds.was_released(hold_no(1)));
  CHECK_FALSE(holds.has_lapsed(hold_no(1)));
}

TEST_CASE_METHOD(buyer_fixture, "pending_holds: the last reply returns the parts in the order of the plan",
                 "[domain][session]") {
  requested.add({.spec = {hold_no(1)}, .once = {"key"}, .outstanding = 3});
  CHECK(requested.uses_key("key"));
  CHECK_FALSE(requested.on(part_held{hold_no(1), {3}, {}, 1}));
  CHECK_FALSE(requested.on(part_refused{hold_no(1), {2}, errc::seat_not_available, {5}}));
  auto answered = requested.on(part_held{hold_no(1), {1}, {}, 2});
  REQUIRE(answered);
  REQUIRE(answered->held.size() == 2);
  CHECK(answered->held[0].block.value == 1);
  CHECK(answered->why == errc::seat_not_available);
  CHECK(answered->taken.size() == 1);
  CHECK(requested.empty());
}

TEST_CASE_METHOD(buyer_fixture, "pending_pins: one refusal fails the pin, which names the blocks to undo",
                 "[domain][session]") {
  pay_hold payment;
  payment.hold = hold_no(1);
  CHECK_FALSE(pins.defer(ctx, payment));
  pins.start(ctx, payment, {}, {places_in(1, 1), places_in(2, 1)});
  CHECK(told<area_message, pin_hold>().size() == 2);
  CHECK(pins.defer(ctx, payment));
  CHECK(told<session_message, deferred_payment>().size() == 1);
  CHECK_FALSE(pins.on(part_pinned{hold_no(1), {1}, 0, errc::hold_lapsed}));
  auto answered = pins.on(part_pinned{hold_no(1), {2}, 1, errc::ok});
  REQUIRE(answered);
  CHECK(answered->why == errc::hold_lapsed);
  CHECK(answered->pinned == std::vector{block_number{2}});
  CHECK(pins.empty());
}

} // namespace holds_test
