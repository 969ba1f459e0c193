// Previews, overrides, stock that is written off, and cash that is owed.
#include "domain/exchange/counter_sale.hpp"

namespace counter_test {

using namespace sluice;
using namespace sluice::test;
using parts = std::vector<wanted_part>;

TEST_CASE_METHOD(counter_sale, "preview: shows the seats and the money, and reserves nothing", "[domain][counter]") {
  auto id = buys("ann", {seats(1, {0, 1})});
  auto exchange = swap(id, {seats(1, {0, 1})}, {});
  exchange.best = best_wish{1, "free"};
  auto preview = previews("ann", exchange);
  CHECK(wanted_of(preview.gives) == parts{seats(1, {0, 1})});
  CHECK(preview.refund == 10'000);
  exchange.take = wanted_of(preview.takes);
  exchange.best.reset();
  exchange.change.expected = preview.fingerprint();
  SECTION("the commit does that, and its repeat is no conflict") {
    CHECK(get<reservation_reply>(session_of("ann"), exchange).refunds.at(0).amount == 10'000);
    exchange.hold = fresh_id<hold_id>();
    CHECK(get<reservation_reply>(session_of("ann"), exchange).refunds.size() == 1);
  }
  SECTION("somebody else can take the seat") {
    buys("bob", exchange.take);
    CHECK(refused(session_of("ann"), exchange) == errc::seat_not_available);
  }
  SECTION("another price is refused, and nothing stays held") {
    file.categories[1].price = 100;
    apply();
    CHECK(refused(session_of("ann"), exchange) == errc::preview_outdated);
    CHECK(booked("ann", id) == parts{seats(1, {0, 1})});
    buys("bob", exchange.take);
  }
}

TEST_CASE_METHOD(counter_sale, "preview: of two clerks' equal refunds, one is made", "[domain][counter]") {
  auto id = buys("ann", {seats(1, {0})});
  auto first = refunding(id, {});
  auto second = refunding(id, {});
  first.amount = second.amount = 1'000;
  first.change.expected = second.change.expected = previews("ann", first).fingerprint();
  get<reservation_reply>(session_of("ann"), first);
  CHECK(refused(session_of("ann"), second) == errc::preview_outdated);
  first.change.expected = previews("ann", first).fingerprint(); // a repeat may come after another preview
  CHECK(get<reservation_reply>(session_of("ann"), first).refunds.size() == 1);
}

TEST_CASE_METHOD(counter_sale, "preview: a file or a cancellation that has gone stale is refused",
                 "[domain][counter]") {
  define_event mine{file, 0, "ann", "r1"};
  mine.definition.name = "Mine";
  mine.expected_revision = head().placement.placed->revision;
  cancel_event cancel{"ill", "root", "r2", sales_fingerprint(0, 0)};
  SECTION("a repeat is no conflict") {
    get<event_reply>(queue, mine);
    mine.request_id = "r3";
    CHECK_FALSE(get<event_reply>(queue, mine).changed);
    get<done>(queue, cancel);
  }
  SECTION("after a colleague's file, and a sale") {
    file.venue = "Theirs";
    apply();
    buys("bob", {seats(1, {0})});
    CHECK(refused(queue, mine) == errc::preview_outdated);
    CHECK(refused(queue, cancel) == errc::preview_outdated);
  }
}

TEST_CASE_METHOD(counter_sale, "overrides: nobody is booked into a course that they are being offered",
                 "[domain][counter]") {
  now.level = correction_level;
  area_at(lab).limit_per_user = 1;
  apply();
  buys("bob", {one(lab)});
  auto other = buys("ann", {one(maths)});
  auto entry = lists("ann", {"lab", {}, 1});
  area_at(lab).capacity = 3;
  apply();
  settles();
  REQUIRE(state(entry) == waiting_state::offered);
  auto c = selling({one(lab)});
  c.sale.ignores_limits = true;
  CHECK(refused(session_of("ann"), c) == errc::action_not_allowed);
  auto exchange = moving(other, {one(maths)}, {one(lab)});
  exchange.change.overrides = override_set{.limits = true};
  CHECK(refused(session_of("ann"), exchange) == errc::action_not_allowed);
}

TEST_CASE_METHOD(counter_sale, "overrides: a house seat stays one", "[domain][counter]") {
  auto id = buys("ann", {seats(1, {0})});
  CHECK(refused(session_of("ann"), swap(id, {seats(1, {0})}, {seats(1, {9})})) == errc::seat_not_available);
  overrides("ann", moving(id, {seats(1, {0})}, {seats(1, {9})}), {.off_sale = true});
  CHECK(all<items_exchanged>().back().overrides.which == override_set{.off_sale = true});
  refund("ann", id, {seats(1, {9})});
  enter("bob");
  CHECK(is_refused("bob", {seats(1, {9})}).why == errc::seat_not_available);
}

TEST_CASE_METHOD(counter_sale, "overrides: a full section takes one more, and its list gains and loses nothing",
                 "[domain][counter]") {
  auto first = buys("ann", {one(maths)});
  auto waits = lists("bob", {"maths"});
  auto extra = overrides("cho", selling({one(maths)}), {.waiting_list = true, .capacity = true});
  CHECK(extra.box_office->overrides.capacity);
  settles();
  CHECK(the_area(maths).counts() == stock_counts{0, 0, 2, 0});
  refund("ann", first, {one(maths)});
  settles();
  CHECK(state(waits) == waiting_state::waiting);
  refund("cho", extra.reservation, {one(maths)});
  settles();
  CHECK(state(waits) == waiting_state::offered);
}

TEST_CASE_METHOD(counter_sale, "overrides: limits, once and not for later exchanges", "[domain][counter]") {
  file.limit_per_user = 1;
  apply();
  auto id = overrides("ann", selling({seats(2, {0, 1})}), {.limits = true}).reservation;
  overrides("ann", moving(id, {seats(2, {0})}, {seats(2, {2, 3})}), {.limits = true});
}

TEST_CASE_METHOD(counter_sale, "overrides: a waived difference is never refunded", "[domain][counter]") {
  auto id = buys("ann", {seats(1, {0})});
  auto more = moving(id, {seats(1, {0})}, {seats(1, {1}), places(art, 2)});
  CHECK(previews("ann", more).needs.waived == 10'000);
  auto moved = overrides("ann", more, {.price = true});
  CHECK(price_of(moved.parts) == 5'000);
  CHECK(refund("ann", id, {seats(1, {1})}).refunds.back().amount <= 1'667);
}

TEST_CASE_METHOD(counter_sale, "overrides: buyers have none", "[domain][counter]") {
  auto id = buys("ann", {seats(1, {0})});
  auto house = swap(id, {seats(1, {0})}, {seats(1, {9})});
  house.change.is_preview = true;
  CHECK(refused(session_of("ann"), house) == errc::seat_not_available);
  house.change = {.overrides = override_set::all()};
  CHECK(refused(session_of("ann"), house) == errc::bad_value);
}

TEST_CASE_METHOD(counter_sale, "off sale: a return is not restocked, and missing places are written off",
                 "[domain][counter]") {
  auto id = buys("ann", {seats(1, {0}), one(maths)});
  auto waits = lists("bob", {"maths"});
  auto broken = refunding(id, {seats(1, {0}), one(maths)});
  broken.change.keeps_off_sale = true;
  get<reservation_reply>(session_of("ann"), broken);
  get<event_reply>(queue, set_off_sale{true, {}, {}, "clerk", "r1", {{"art", 4}}});
  apply();
  settles();
  CHECK(state(waits) == waiting_state::waiting);
  CHECK(the_area(art).counts() == stock_counts{6, 0, 0, 4});
  enter("cho");
  CHECK(is_refused("cho", {seats(1, {0})}).why == errc::seat_not_available);
  CHECK(is_refused("cho", {places(art, 7)}).why == errc::seat_not_available);
  CHECK(refused(queue, set_off_sale{false, {}, {}, "clerk", "r2", {{"art", 5}}}) == errc::bad_value);
  overrides("dan", selling({places(art, 7)}), {.off_sale = true});
  get<event_reply>(queue, set_off_sale{false, {}, {}, "clerk", "r3", {{"maths", 1}}});
  settles();
  CHECK(state(waits) == waiting_state::offered);
}

TEST_CASE_METHOD(counter_sale, "cash: a refund is owed until one clerk pays it out", "[domain][counter]") {
  auto id = sells("ann", {seats(1, {0, 1})});
  auto at_once = refunding(id, {seats(1, {0})});
  at_once.change.is_paid_out = true;
  CHECK(get<reservation_reply>(session_of("ann"), at_once).refunds.at(0).state == refund_state::succeeded);
  auto owed = refund("ann", id, {seats(1, {1})});
  CHECK(owed.refunds.at(1).state == refund_state::payout_due);
  CHECK(owed.state == reservation_state::refund_pending);
  CHECK(board().payout_amount == 5'000);
  CHECK(refused(session_of("ann"), resolve_refund{id, 2, true, "again", "eve", 1}) == errc::action_not_allowed);
  resolve_refund payout{id, 2, false, "paid", "eve", 2};
  CHECK(get<reservation_reply>(session_of("ann"), payout).state == reservation_state::refunded);
  get<reservation_reply>(session_of("ann"), payout);
  CHECK(get<refusal>(session_of("ann"), resolve_refund{id, 2, false, "paid", "fay", 3}).detail.ends_with("by eve"));
  CHECK(board().payouts_due == 0);
  CHECK(charges.empty());
}

TEST_CASE_METHOD(counter_sale, "late order: is booked if its items are still there", "[domain][counter]") {
  file.payment = "external";
  apply();
  enter("ann");
  auto held = holds("ann", {seats(1, {0})});
  pass(std::chrono::seconds{file.hold_ttl_seconds + 1});
  pulse_all();
  book_external order{held.hold, fresh_id<reservation_id>(), "17", 5'000};
  CHECK(refused(session_of("ann"), order) == errc::hold_lapsed);
  order.late_items = {seats(1, {0})};
  SECTION("once") {
    CHECK(get<reservation_reply>(session_of("ann"), order).state == reservation_state::confirmed);
    auto id = std::exchange(order.reservation, fresh_id<reservation_id>());
    CHECK(get<reservation_reply>(session_of("ann"), order).reservation == id);
  }
  SECTION("not if somebody else has them, nor by a copy that arrives after their return") {
    auto other = sells("bob", order.late_items);
    CHECK(refused(session_of("ann"), order) == errc::seat_not_available);
    refund("bob", other, order.late_items);
    order.reservation = fresh_id<reservation_id>();
    CHECK(refused(session_of("ann"), order) == errc::seat_not_available);
  }
  SECTION("not at another price") {
    order.amount = 4'000;
    CHECK(refused(session_of("ann"), order) == errc::amount_mismatch);
  }
}

} // namespace counter_test
