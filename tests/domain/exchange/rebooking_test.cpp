// A purchase that replaces items of another booking, at feature level 6. The simulator runs it across events.
#include "domain/exchange/upgrade_sale.hpp"
#include "domain/session/rebooking/rebooking_handler.hpp"

namespace rebooking_test {

using namespace sluice;
using namespace sluice::test;
using parts = std::vector<wanted_part>;

TEST_CASE_METHOD(upgrade, "rebooking: the old seat is returned when the new one is paid for", "[domain][rebooking]") {
  CHECK(is_refused("ann", {seats(1, {0})}).why == errc::limit_per_user);
  auto id = book("ann", holds_instead({seats(1, {0})}), false);
  CHECK(old_state() == reservation_state::confirmed);
  SECTION("paid") {
    completes_payment();
    CHECK(saga(id).state == rebooking_state::done);
    CHECK(old_state() == reservation_state::cancelled);
    CHECK(booking("ann", old).refunds.at(0).rebooked_to == id);
  }
  SECTION("declined") {
    settle("ann", charge_step::authorise, charge_outcome::refused);
    CHECK(old_state() == reservation_state::confirmed);
  }
}

TEST_CASE_METHOD(upgrade, "rebooking: a seat makes room under the limit only once", "[domain][rebooking]") {
  CHECK(refused(session_of("ann"), replacing({seats(1, {0, 1})})) == errc::limit_per_user);
  auto held = holds_instead({seats(1, {0})});
  CHECK(refused(session_of("ann"), replacing({seats(1, {1})})) == errc::not_exchangeable);
  CHECK(refused(session_of("ann"), swap(old, {seats(2, {0})}, {seats(2, {1})})) == errc::not_exchangeable);
  release("ann", held.hold);
  holds_instead({seats(1, {1})});
}

TEST_CASE_METHOD(upgrade, "rebooking: if the new area is cancelled during the payment, the old seat stays",
                 "[domain][rebooking]") {
  file.limit_per_user = 2;
  apply();
  auto id = book("ann", holds_instead({one(art), one(floor)}), false);
  settle("ann", charge_step::authorise, charge_outcome::done);
  get<done>(queue, cancel_area{"art", "ill", "root", "r1"});
  settle("ann", charge_step::capture, charge_outcome::done);
  settles();
  CHECK(old_state() == reservation_state::confirmed);
  CHECK(booked("ann", id) == parts{one(floor)});
  CHECK(saga(id).failure == "EVENT_CLOSED");
}

TEST_CASE_METHOD(upgrade, "rebooking: a hold that loses an area ends", "[domain][rebooking]") {
  file.limit_per_user = 2;
  apply();
  holds_instead({one(art), one(floor)});
  get<done>(queue, cancel_area{"art", "ill", "root", "r1"});
  settles();
  CHECK(of("ann").state().holds.empty());
}

TEST_CASE_METHOD(upgrade, "rebooking: of two that replace the same items, the second fails", "[domain][rebooking]") {
  for (const char* failure : {"", "ITEM_NOT_OWNED"}) {
    run(queue, replace_items{fresh_id<reservation_id>(), {2}, {old, number, {seats(2, {0})}}});
    auto answer = std::ranges::find(notes, entity_ref::of_event({2}), &note::to);
    CHECK(std::get<replacement_settled>(answer->body).failure == failure);
    notes.clear();
  }
}

TEST_CASE_METHOD(upgrade, "rebooking: if the old seat is gone, both stand until an operator resolves it",
                 "[domain][rebooking]") {
  auto id = book("ann", holds_instead({seats(1, {0})}), false);
  get<reservation_reply>(session_of("ann"), moving(old, {seats(2, {0})}, {seats(2, {5})}));
  completes_payment();
  CHECK(saga(id).failure == "ITEM_NOT_OWNED");
  CHECK(booked("ann", old) == parts{seats(2, {5})});
  CHECK(board().rebookings_failed == 1);
  get<reservation_reply>(session_of("ann"), resolve_rebooking{id, "phoned", "clerk"});
  CHECK(board().rebookings_failed == 0);
}

TEST_CASE_METHOD(upgrade, "rebooking: if a cancellation has returned the old items, only the new booking stands",
                 "[domain][rebooking]") {
  now.level = open_money_level;
  file.limit_per_user = 3;
  apply();
  auto course = book("ann", holds("ann", {one(art)}));
  auto c = wish("ann", {seats(1, {0})});
  c.replaces = replaced_items{course, number, {one(art)}};
  auto id = book("ann", get<hold_reply>(session_of("ann"), c), false);
  get<done>(queue, cancel_area{"art", "ill", "root", "r1"});
  settles();
  completes_payment();
  CHECK(booked("ann", id) == parts{seats(1, {0})});
  CHECK(saga(id).state != rebooking_state::failed);
  CHECK(board().rebookings_failed == 0);
}

TEST_CASE_METHOD(upgrade, "rebooking: an old date that never answers fails it, and a late answer counts",
                 "[domain][rebooking]") {
  file.limit_per_user = 2;
  apply();
  auto id = book("ann", holds_instead({seats(1, {0})}, event_number{2}));
  CHECK(std::ranges::count(notes, entity_ref::of_event({2}), &note::to) == 1);
  pass(rebooking_handler::answer_timeout);
  pulse_all();
  CHECK(saga(id).state == rebooking_state::failed);
  run(queue, replacement_settled{id});
  CHECK(saga(id).state == rebooking_state::done);
  CHECK(board().rebookings_failed == 0);
}

TEST_CASE_METHOD(upgrade, "rebooking: a note that comes twice refunds once", "[domain][rebooking]") {
  file.limit_per_user = 3;
  apply();
  auto paid = book("ann", holds("ann", {places(art, 2)}));
  replace_items request{fresh_id<reservation_id>(), {2}, {paid, number, {one(art)}}};
  run(queue, request);
  run(queue, request);
  CHECK(booked("ann", paid) == parts{one(art)});
  CHECK(booking("ann", paid).refunds.size() == 1);
}

} // namespace rebooking_test
