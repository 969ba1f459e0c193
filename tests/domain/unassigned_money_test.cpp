// Refunds that were made at the provider, and disputes that take a part of a payment.
#include "support/paid_booking.hpp"

namespace unassigned_money_test {

using namespace sluice;
using namespace sluice::domain;
using booking = test::paid_booking;

TEST_CASE_METHOD(booking, "unassigned: as much of a return waits, until staff say what it was for",
                 "[domain][refund]") {
  refund_in_dashboard(5'000);
  return_seats({0, 1});
  CHECK(pay_out() == 5'000);
  REQUIRE(look().refunds.at(2).is_waiting());
  CHECK(open(open_kind::unassigned) == 5'000);
  CHECK(refused(alice, resolve_refund{first, 3, true}) == errc::action_not_allowed);
  SECTION("a returned seat") {
    assign(3);
    CHECK(pay_out() == 0);
    CHECK(head().sales.revenue == 10'000);
  }
  SECTION("another seat") {
    assign(0, {seats(1, {2})});
    CHECK(pay_out() == 5'000);
    CHECK(head().sales.sold == 1);
    CHECK(head().sales.revenue == 5'000);
  }
  SECTION("goodwill") {
    assign();
    CHECK(pay_out() == 5'000);
    CHECK(head().sales.sold == 2);
    CHECK(head().sales.revenue == 5'000);
  }
  CHECK(open_items_of(number, look()).empty());
  CHECK(refused(alice, assignment()) == errc::action_not_allowed);
}

TEST_CASE_METHOD(booking, "unassigned: one refund pays two that have failed, and is deducted once",
                 "[domain][refund]") {
  for (seat_index seat : {0, 1}) {
    return_seats({seat});
    refuse_refund();
  }
  refund_in_dashboard(10'000);
  CHECK(head().sales.revenue == 10'000);
  assign(1);
  assign(2);
  CHECK(pay_out() == 0);
  CHECK(head().sales.revenue == 10'000);
  CHECK(open_items_of(number, look()).empty());
}

TEST_CASE_METHOD(booking, "unassigned: the read before a refund finds it", "[domain][refund]") {
  return_seats({0});
  auto sent = open_charge(charge_step::refund);
  REQUIRE(sent.details->refunded_at_most == 0);
  run(alice,
      charge_settled{first, sent.step, sent.attempt, charge_outcome::refused, std::string{maybe_refunded_failure},
                     payment_state::captured,
                     payment_report{.refunded = 1'250, .refunds = {{"re_x", 0, 1'250, refund_state::succeeded}}}});
  CHECK(open(open_kind::unassigned) == 1'250);
  CHECK(pay_out() == 3'750);
}

TEST_CASE_METHOD(booking, "unassigned: a cancellation refunds what is left, and needs no decision",
                 "[domain][refund]") {
  refund_in_dashboard(1'234);
  get<done>(event_ref, cancel_event{"storm"});
  wait(std::chrono::seconds{2});
  CHECK(pay_out() == price - 1'234);
  CHECK(look().state == reservation_state::refunded);
  CHECK(open_items_of(number, look()).empty());
}

TEST_CASE_METHOD(booking, "unassigned: a returned ticket takes no money that a refund under way needs",
                 "[domain][refund]") {
  get<reservation_reply>(alice, refund_reservation{.reservation = first, .key = "sorry", .amount = 18'000});
  refund_in_dashboard(price);
  GENERATE(false, true) ? assign(0, {seats(1, {0})}) : return_seats({0});
  CHECK(look().refunds.back().assigned == 2'000);
  refuse_refund();
  CHECK(pay_out() == 0);
  CHECK(open_items_of(number, look()).empty());
}

TEST_CASE_METHOD(booking, "unassigned: goodwill frees no money that a refund under way needs", "[domain][refund]") {
  return_seats({0, 1, 2});
  refund_in_dashboard(8'000);
  assign();
  refuse_refund();
  CHECK(open(open_kind::failed) == 12'000);
  CHECK(head().sales.revenue == 0);
}

TEST_CASE_METHOD(booking, "unassigned: a frozen booking is assigned only if that pays nothing", "[domain][restore]") {
  refund_in_dashboard(7'000);
  mismatches found;
  found.frozen = {first};
  get<done>(event_ref, note_mismatches{found});
  CHECK(refused(alice, assignment(0, {seats(1, {0, 1})})) == errc::reservation_frozen);
  assign(0, {seats(1, {0})});
  CHECK(open(open_kind::unassigned) == 2'000);
  CHECK(charges.empty());
}

TEST_CASE_METHOD(booking, "unassigned: a booking that was settled below feature level 8 keeps its figures",
                 "[domain][refund]") {
  now.level = payment_split_level;
  return_seats({0, 1});
  refuse_refund();
  return_seats({2, 3});
  refuse_refund();
  const payment_report said{.refunded = price, .refunds = {{"re_x", 0, price, refund_state::succeeded}}};
  reconcile(said);
  for (std::uint32_t refund : {1, 2})
    get<reservation_reply>(alice, resolve_refund{first, refund});
  auto before = look().refunds;
  now.level = unassigned_level;
  reconcile(said);
  CHECK(look().refunds == before);
}

TEST_CASE_METHOD(booking, "open money: a refund in the dashboard from below feature level 8 prevents a blind retry",
                 "[domain][refund]") {
  now.level = payment_split_level;
  return_seats({0});
  refuse_refund();
  refund_in_dashboard(6'000);
  now.level = unassigned_level;
  CHECK(open_items_of(number, look()).at(0).next == next_step::check);
}

TEST_CASE_METHOD(booking, "open money: a refund that the provider has only accepted", "[domain][refund]") {
  return_seats({0});
  accept_refund(refund_state::pending);
  CHECK(open(open_kind::pending) == 5'000);
  reconcile({.refunds = {{"re_1", 1, 5'000, refund_state::failed, "expired_or_canceled_card"}}});
  CHECK(open(open_kind::pending) == 0);
  CHECK(open(open_kind::failed) == 5'000);
}

TEST_CASE_METHOD(booking, "dispute: what a lost one has left can be refunded", "[domain][refund]") {
  reconcile({.dispute = dispute_state::open, .in_open_disputes = 6'000});
  CHECK(open(open_kind::disputed) == 6'000);
  reconcile({.dispute = dispute_state::lost, .lost_to_disputes = 6'000});
  CHECK(refused(alice, refund_reservation{first, "too much", {}, 14'001}) == errc::refund_too_large);
  if (GENERATE(false, true)) // the seat that the dispute was about
    get<reservation_reply>(alice, refund_reservation{first, "free", {seats(1, {0})}, 0});
  get<reservation_reply>(alice, cancel_reservation{first, true});
  CHECK(pay_out() == 14'000);
}

TEST_CASE_METHOD(booking, "dispute: a lost one settles a refund that a dashboard refund holds back in the same report",
                 "[domain][refund]") {
  return_seats({0});
  return_seats({1}); // not sent until the first is answered
  auto in_dashboard = GENERATE(2'000, 5'000);
  auto has_amount = GENERATE(false, true);
  reconcile({.refunds = {{"re_x", 0, in_dashboard, refund_state::succeeded}},
             .dispute = dispute_state::lost,
             .lost_to_disputes = has_amount ? price - in_dashboard : 0});
  CHECK(std::ranges::none_of(look().refunds, &refund_record::is_owed));
  refuse_refund();
  if (has_amount && in_dashboard < 5'000) { // a part that was never held back is sent like any earlier refund
    // The dashboard's amount holds a part back twice: with the report, and with the answer to the first refund.
    CHECK(open_charge(charge_step::refund).amount == 5'000 - (2 * in_dashboard));
    refuse_refund();
  }
  CHECK(pay_out() == 0);
  CHECK(std::ranges::none_of(look().refunds, &refund_record::is_owed));
  CHECK(open(open_kind::failed) == 0);
}

TEST_CASE_METHOD(booking, "dispute: a lost one does not settle a later refund of the rest, nor its retry",
                 "[domain][refund]") {
  reconcile({.dispute = dispute_state::lost, .lost_to_disputes = 6'000});
  get<reservation_reply>(alice, refund_reservation{.reservation = first, .key = "sorry", .amount = 5'000});
  refuse_refund();
  get<reservation_reply>(alice, resolve_refund{first, 1, true});
  refuse_refund();
  CHECK(open(open_kind::failed) == 5'000);
}

TEST_CASE_METHOD(booking, "dispute: a won appeal does not reopen what a dashboard refund has paid",
                 "[domain][refund]") {
  return_seats({0});
  refuse_refund();
  auto in_dashboard = GENERATE(2'000, 5'000);
  refund_in_dashboard(in_dashboard);
  reconcile({.dispute = dispute_state::lost, .lost_to_disputes = 6'000});
  assign(1);
  reconcile({.dispute = dispute_state::won});
  CHECK(open(open_kind::failed) == 5'000 - in_dashboard);
}

TEST_CASE_METHOD(booking, "dispute: a won appeal owes what was withheld, also while too large a refund is being sent",
                 "[domain][refund]") {
  reconcile({.dispute = dispute_state::lost, .lost_to_disputes = 6'000});
  get<reservation_reply>(alice, cancel_reservation{first, true});
  refund_in_dashboard(9'000);
  reconcile({.dispute = dispute_state::won});
  refuse_refund();
  CHECK(open(open_kind::failed) == price - 9'000);
}

TEST_CASE_METHOD(booking, "dispute: a late copy of a report does not reopen it", "[domain][refund]") {
  reconcile({.dispute = dispute_state::open});
  reconcile({.dispute = dispute_state::lost});
  note_provider_change appeal{first, {.dispute = dispute_state::open}, 0, dispute_state::lost, revision()};
  get<reservation_reply>(alice, appeal);
  reconcile({.dispute = dispute_state::lost});
  CHECK(get<reservation_reply>(alice, appeal).dispute == dispute_state::lost);
}

} // namespace unassigned_money_test
