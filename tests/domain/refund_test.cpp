// Refunds as records, and what changes at the provider.
#include "support/paid_sale.hpp"

namespace refund_test {

using namespace sluice;
using namespace sluice::domain;
using namespace std::chrono_literals;
using test::group;
using test::paid_sale;

namespace {

struct booking : paid_sale {
  booking() { buy(); }

  reservation_reply refund(const std::string& key, std::vector<wanted_part> parts,
                           std::optional<std::int64_t> amount = {}) {
    return get<reservation_reply>(alice, refund_reservation{first, key, std::move(parts), amount});
  }

  reservation_reply note_change(const payment_report& said) {
    return get<reservation_reply>(alice,
                                  note_provider_change{first, said, static_cast<std::uint32_t>(look().refunds.size())});
  }
};

struct disputed_booking : booking {
  disputed_booking() { now.level = appeals_level; }

  reservation_reply decide(dispute_state state) {
    return get<reservation_reply>(alice, note_provider_change{first, {.dispute = state}, 0, look().dispute});
  }
};

} // namespace

TEST_CASE("scenario 18: two of four seats are refunded one after the other", "[domain][refund]") {
  booking g;
  g.refund("one", {group::seats(1, {0})});
  g.refund("two", {group::seats(1, {2})});
  auto sent = g.open_charge(charge_step::refund);
  CHECK(sent.amount == 5'000);
  CHECK(sent.details->refund_number == 1);
  CHECK_FALSE(sent.details->is_rest);
  g.accept_refund();
  g.run(g.alice, charge_settled{g.first, sent.step, sent.attempt, charge_outcome::done, {}}); // a late copy
  CHECK(g.open_charge(charge_step::refund).details->refund_number == 2);
  CHECK(g.open_charge(charge_step::refund).details->refunded_before == 5'000);
  g.accept_refund();
  auto r = g.look();
  CHECK(r.state == reservation_state::confirmed);
  CHECK(r.amount == paid_sale::price);
  CHECK(count_of(r.parts) == 2);
  CHECK(refunded_amount(r.refunds) == 10'000);
  CHECK(g.block(1).counts().available == 8);
  CHECK(g.head().sales.sold == 2);
  CHECK(g.head().sales.revenue == 10'000);
  CHECK(g.times(reservation_state::confirmed) == 1);
  g.check_quiet();
  CHECK(count_of(g.get<reservation_reply>(g.alice, g.by_redirect(1)).parts) == 4); // the payment's first answer

  g.get<reservation_reply>(g.alice, cancel_reservation{g.first});
  CHECK(g.open_charge(charge_step::refund).amount == 10'000);
  CHECK(g.open_charge(charge_step::refund).details->is_rest);
  g.accept_refund();
  CHECK(g.look().state == reservation_state::refunded);
  CHECK(g.block(1).counts().available == 10);
  CHECK(g.block(1).state().fences.empty());
}

TEST_CASE("refund: a request that cannot be met changes nothing", "[domain][refund]") {
  booking g;
  g.refund("one", {group::seats(1, {0})}, 15'000);
  auto before = g.of("alice").state();
  auto why = [&](const refund_reservation& c) { return g.refused(g.alice, c); };
  CHECK(why({g.first, "a", {}, 5'001}) == errc::refund_too_large);
  CHECK(why({g.first, "a", {}, -1}) == errc::bad_value);
  CHECK(why({g.first, "a", {}, 0}) == errc::bad_value);
  CHECK(why({g.first, "a", {group::seats(1, {0})}}) == errc::bad_value);
  CHECK(why({g.first, "a", {group::seats(1, {1, 1})}}) == errc::bad_value);
  CHECK(why({g.first, "a", {group::places(3, 1)}}) == errc::bad_value);
  CHECK(why({g.first, "one", {group::seats(1, {1})}}) == errc::idempotency_key_reused);
  CHECK(why({g.first, ""}) == errc::idempotency_key_missing);
  CHECK(why({.reservation = g.first, .key = "a", .reason = std::string(reason_max + 1, 'x')}) == errc::bad_value);
  CHECK(why({.reservation = g.first, .key = "a", .source = refund_source::shop}) == errc::not_refundable);
  CHECK(g.of("alice").state() == before);
  CHECK(g.refund("b", {group::seats(1, {1, 2})}).refunds.back().amount == 5'000); // what is left of their price
}

TEST_CASE("refund: a cancellation can keep a fee, which can be refunded later", "[domain][refund]") {
  booking g;
  g.get<reservation_reply>(g.alice, refund_reservation{g.first, "fee", {}, 18'000, true});
  g.accept_refund(refund_state::pending);
  CHECK(g.look().state == reservation_state::refund_pending);
  g.check_quiet();
  CHECK(g.note_change({.refunds = {{"re_1", 1, 18'000, refund_state::succeeded}}}).state ==
        reservation_state::refunded);
  CHECK(g.head().sales.revenue == 2'000);
  CHECK(g.refund("rest", {}).refunds.back().amount == 2'000);
  g.accept_refund();
  CHECK(g.refused(g.alice, refund_reservation{g.first, "more"}) == errc::not_refundable);
  CHECK(g.head().sales.revenue == 0);
  CHECK(g.head().sales.sold == 0);
}

TEST_CASE("refund: their number is bounded, but a cancellation is always possible", "[domain][refund]") {
  booking g;
  for (std::size_t n = 0; n < refunds_max; ++n)
    g.refund(std::to_string(n), {}, 1);
  CHECK(g.refused(g.alice, refund_reservation{g.first, "more", {}, 1}) == errc::not_refundable);
  CHECK(g.refund("all", {}).state == reservation_state::refund_pending);
}

TEST_CASE("scenario 19: a refund that is refused, or fails a week later, is money owed", "[domain][refund]") {
  booking g;
  g.refund("all", {});
  if (GENERATE(true, false)) {
    g.settle("alice", charge_step::refund, charge_outcome::refused, "expired_or_canceled_card");
  } else {
    g.accept_refund();
    g.pass(7 * 24h);
    g.note_change({.refunds = {{"re_1", 1, paid_sale::price, refund_state::failed, "expired_or_canceled_card"}}});
    g.note_change(
        {.refunded = paid_sale::price, .refunds = {{"re_1", 1, paid_sale::price, refund_state::succeeded}}}); // old
  }
  CHECK(g.look().state == reservation_state::refund_failed);
  CHECK(g.look().refunds.at(0).failure == "expired_or_canceled_card");
  CHECK(g.head().payments.refunds_failed == 1);
  CHECK(g.head().payments.money_owed == paid_sale::price);
  g.check_quiet();
  CHECK(g.refused(g.event_ref, control_event{event_action::remove, {}, true, "root"}) == errc::event_in_sale);
  SECTION("an operator retries it") {
    g.get<reservation_reply>(g.alice, resolve_refund{g.first, 1, true});
    CHECK_FALSE(g.all<refund_moved>().back().is_new);
    CHECK(g.refused(g.alice, resolve_refund{g.first, 1, false}) == errc::action_not_allowed);
    CHECK(g.open_charge(charge_step::refund).details->refund_number == 2);
    g.accept_refund();
  }
  SECTION("an operator pays by bank transfer") {
    g.get<reservation_reply>(g.alice, resolve_refund{g.first, 1, false, "transferred", "root"});
    CHECK(g.all<refund_moved>().back().by == "root");
  }
  SECTION("it is paid in the provider's dashboard") {
    g.note_change({.refunds = {{"re_x", 0, paid_sale::price, refund_state::succeeded}}});
  }
  CHECK(g.look().state == reservation_state::refunded);
  CHECK(refunded_amount(g.look().refunds) == paid_sale::price);
  CHECK(g.head().payments.refunds_failed == 0);
  CHECK(g.head().payments.money_owed == 0);
  CHECK(g.head().sales.revenue == 0);
  g.get<done>(g.event_ref, control_event{event_action::remove, {}, false, "root"});
}

TEST_CASE("refund: a failed partial refund that is paid in the dashboard counts once", "[domain][refund]") {
  booking g;
  g.refund("part", {}, 3'000);
  g.fault(charge_step::refund, charge_outcome::refused, call_fault::invalid);
  CHECK(g.head().payments.money_owed == 3'000);
  auto r = g.note_change({.refunded = 3'000, .refunds = {{"re_x", 0, 3'000, refund_state::succeeded}}});
  CHECK(refunded_amount(r.refunds) == 3'000);
  CHECK(g.head().payments.money_owed == 0);
  CHECK(g.refund("rest", {}).refunds.back().amount == paid_sale::price - 3'000);
}

TEST_CASE("refund: one refund in the dashboard does not settle two debts", "[domain][refund]") {
  booking g;
  g.now.level = payment_split_level;
  for (const char* key : {"first", "second"}) {
    g.refund(key, {}, 3'000);
    g.fault(charge_step::refund, charge_outcome::refused, call_fault::invalid);
  }
  g.get<reservation_reply>(g.alice, resolve_refund{g.first, 1, false, "refunded in the dashboard", "root"});
  g.note_change({.refunded = 3'000, .refunds = {{"re_x", 0, 3'000, refund_state::succeeded}}});
  CHECK(g.head().payments.money_owed == 3'000);
}

TEST_CASE("refund: a lost dispute settles what was owed", "[domain][refund]") {
  booking g;
  g.note_change({.dispute = dispute_state::open});
  g.get<reservation_reply>(g.alice, cancel_reservation{g.first, true});
  CHECK(g.head().payments.money_owed == paid_sale::price);
  CHECK(g.note_change({.dispute = dispute_state::lost}).refunds.at(0).state == refund_state::resolved);
  CHECK(g.head().payments.money_owed == 0);
}

TEST_CASE("refund: what a lost dispute withheld is owed once the appeal is won", "[domain][refund]") {
  disputed_booking g;
  g.decide(GENERATE(dispute_state::open, dispute_state::lost));
  g.get<reservation_reply>(g.alice, cancel_reservation{g.first, true});
  for (int round = 0; round < 2; ++round) {
    g.decide(dispute_state::lost);
    CHECK(g.head().payments.money_owed == 0);
    g.decide(dispute_state::open);
    CHECK(g.decide(dispute_state::won).state == reservation_state::refund_failed);
    CHECK(g.head().payments.money_owed == paid_sale::price);
    CHECK(g.head().sales.revenue == 0);
  }
  g.get<reservation_reply>(g.alice, resolve_refund{g.first, g.look().refunds.back().number, true});
  CHECK(g.open_charge(charge_step::refund).amount == paid_sale::price);
}

TEST_CASE("refund: a lost dispute settles a refund that fails before or after it, until an appeal",
          "[domain][refund]") {
  disputed_booking g;
  bool is_uncertain = GENERATE(false, true);
  bool is_lost_first = GENERATE(false, true);
  g.refund("all", {});
  if (is_lost_first)
    g.decide(dispute_state::lost);
  if (is_uncertain)
    g.fault(charge_step::refund, charge_outcome::unknown, call_fault::stored_error);
  else
    g.settle("alice", charge_step::refund, charge_outcome::refused, "CHARGE_DISPUTED");
  CHECK(g.head().payments.money_owed == (is_lost_first ? 0 : paid_sale::price));
  CHECK(g.decide(dispute_state::lost).state == reservation_state::refunded);
  CHECK(g.head().payments.money_owed == 0);
  auto refunds = g.decide(dispute_state::won).refunds;
  REQUIRE(refunds.size() == 1);
  CHECK(refunds[0].state == (is_uncertain ? refund_state::uncertain : refund_state::failed));
  CHECK(g.head().payments.money_owed == paid_sale::price);
}

TEST_CASE("refund: a won appeal owes nothing that an operator has settled or chosen to keep", "[domain][refund]") {
  disputed_booking g;
  g.decide(dispute_state::open);
  SECTION("paid in another way") {
    g.get<reservation_reply>(g.alice, cancel_reservation{g.first, true});
    g.get<reservation_reply>(g.alice, resolve_refund{g.first, 1, false});
    g.decide(dispute_state::lost);
  }
  SECTION("marked as paid after the dispute was lost") {
    g.get<reservation_reply>(g.alice, cancel_reservation{g.first, true});
    g.decide(dispute_state::lost);
    auto records = g.all<refund_moved>().size();
    for (int copy = 0; copy < 2; ++copy)
      g.get<reservation_reply>(g.alice, resolve_refund{g.first, 1, false});
    CHECK(g.all<refund_moved>().size() == records + 1);
  }
  SECTION("seats freed without money") {
    g.decide(dispute_state::lost);
    g.get<reservation_reply>(g.alice, refund_reservation{g.first, "seats", {}, 0, true});
  }
  CHECK(g.decide(dispute_state::won).refunds.size() == 1);
  CHECK(g.head().payments.money_owed == 0);
}

TEST_CASE("refund: an inquiry allows refunds, and a second dispute forbids them again", "[domain][refund]") {
  disputed_booking g;
  CHECK(g.decide(dispute_state::inquiry).dispute == dispute_state::inquiry);
  g.refund("part", {}, 3'000);
  g.accept_refund();
  g.decide(dispute_state::won);
  g.decide(dispute_state::open);
  note_provider_change late{g.first, {.dispute = dispute_state::won}, 0, dispute_state::inquiry};
  CHECK(g.get<reservation_reply>(g.alice, late).dispute == dispute_state::open);
  CHECK(g.refused(g.alice, refund_reservation{g.first, "all"}) == errc::not_refundable);
  CHECK(level_of(late) == appeals_level);
}

TEST_CASE("refund: one that a restore has lost is not taken for a new one with its number", "[domain][refund]") {
  booking g;
  auto amount = GENERATE(std::int64_t{3'000}, std::int64_t{paid_sale::price});
  g.refund("new", {}, amount);
  payment_report lost{.refunded = 2'000, .refunds = {{"re_lost", 1, 2'000, refund_state::succeeded}}};
  g.report(charge_step::refund, payment_state::captured, lost);
  CHECK(g.look().refunds.at(0).state == refund_state::failed);
  CHECK(g.note_change(lost).refunds.at(0).state == refund_state::failed);
  CHECK(g.head().payments.money_owed == amount);
}

TEST_CASE("refund: silence repeats the call, and a stored error leaves it to an operator", "[domain][refund]") {
  booking g;
  g.refund("part", {}, 3'000);
  auto sent = g.open_charge(charge_step::refund);
  g.fault(charge_step::refund, charge_outcome::unknown, call_fault::none);
  g.wait(1s);
  g.fault(charge_step::refund, charge_outcome::refused, call_fault::key_refused);
  g.wait(2s);
  CHECK(g.open_charge(charge_step::refund).details == sent.details);
  g.fault(charge_step::refund, charge_outcome::unknown, call_fault::stored_error);
  CHECK(g.look().refunds.at(0).state == refund_state::uncertain);
  CHECK(g.look().state == reservation_state::confirmed);
  CHECK(g.head().payments.money_owed == 3'000);
  g.check_quiet();
  CHECK(g.note_change({.refunded = 3'000, .refunds = {{"re_1", 1, 3'000, refund_state::succeeded}}}).refunds.size() ==
        1);
  CHECK(g.head().payments.money_owed == 0);
}

TEST_CASE("scenario 20: a refund in the provider's dashboard is recorded once, and not paid again",
          "[domain][refund]") {
  booking g;
  const payment_report total{.refunded = 3'000};
  const payment_report named{.refunded = 3'000, .refunds = {{"re_x", 0, 3'000, refund_state::succeeded}}};
  SECTION("found before a cancellation") {
    bool is_named_first = GENERATE(true, false);
    for (const auto* said : {is_named_first ? &named : &total, &total, &named, &named})
      CHECK(g.note_change(*said).refunds.size() == 1);
    CHECK(g.look().refunds.at(0).source == refund_source::provider);
    CHECK(g.look().refunds.at(0).provider_id == "re_x");
    CHECK(g.head().sales.revenue == 17'000);
    CHECK(g.block(1).counts().confirmed == 4);
    g.check_quiet();
    g.refund("all", {});
    CHECK(g.open_charge(charge_step::refund).amount == 17'000);
    g.accept_refund();
  }
  SECTION("found by the cancellation") {
    g.refund("all", {});
    g.report(charge_step::refund, payment_state::refunded, {.refunds = {{"re_1", 1, 17'000, refund_state::succeeded}}});
    CHECK(g.look().refunds.at(0).amount == 17'000);
    CHECK(g.note_change(named).refunds.size() == 2);
  }
  CHECK(g.look().state == reservation_state::refunded);
  CHECK(refunded_amount(g.look().refunds) == paid_sale::price);
  CHECK(g.head().sales.revenue == 0);
}

TEST_CASE("scenario 20: a dispute is recorded, and the operator decides about the seats", "[domain][refund]") {
  booking g;
  g.note_change({.dispute = dispute_state::open});
  g.note_change({.dispute = dispute_state::open});
  CHECK(g.times("disputed") == 1);
  CHECK(g.block(1).counts().confirmed == 4);
  CHECK(g.refused(g.alice, refund_reservation{g.first, "all"}) == errc::not_refundable);
  CHECK(g.refused(g.alice, cancel_reservation{g.first}) == errc::not_cancellable);
  SECTION("lost") {
    g.note_change({.dispute = dispute_state::lost});
    CHECK(g.note_change({.dispute = dispute_state::open}).dispute == dispute_state::lost);
    auto freed = g.get<reservation_reply>(g.alice, refund_reservation{g.first, "seats", {}, 0, true});
    CHECK(freed.state == reservation_state::cancelled);
    CHECK(g.block(1).counts().available == 10);
    g.check_quiet();
  }
  SECTION("won") {
    g.note_change({.dispute = dispute_state::won});
    CHECK(g.refund("all", {}).state == reservation_state::refund_pending);
  }
}

TEST_CASE("refund: one that began at feature level 4 finishes at level 5", "[domain][refund]") {
  paid_sale g{"", 4};
  g.pay("alice", g.alice_visit, 1, 1);
  g.settle("alice", charge_step::authorise, charge_outcome::done);
  g.settle("alice", charge_step::capture, charge_outcome::done);
  g.get<reservation_reply>(g.alice, cancel_reservation{g.first});
  CHECK_FALSE(g.open_charge(charge_step::refund).details);
  g.settle("alice", charge_step::refund, charge_outcome::refused); // level 4 tries again
  CHECK(g.all<refund_moved>().empty());
  g.now.level = 5;
  g.wait(1s);
  CHECK(g.open_charge(charge_step::refund).details->refund_number == 0);
  CHECK(g.refused(g.alice, refund_reservation{g.first, "again"}) == errc::not_refundable);
  if (GENERATE(true, false)) {
    g.settle("alice", charge_step::refund, charge_outcome::refused);
    CHECK(g.head().payments.money_owed == paid_sale::price);
    g.get<reservation_reply>(g.alice, resolve_refund{g.first, 1, true});
  }
  g.settle("alice", charge_step::refund, charge_outcome::done);
  auto before = g.look();
  CHECK(before.state == reservation_state::refunded);
  CHECK(g.get<reservation_reply>(g.alice, note_provider_change{g.first, {.refunded = paid_sale::price}, 0}) == before);
  CHECK(g.head().sales.revenue == 0);
  g.check_quiet();
}

} // namespace refund_test
