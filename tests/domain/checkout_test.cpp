// Payments on the provider's page.
#include "domain/session/payment/checkout_handler.hpp"
#include "domain/session/payment/provider_calls.hpp"
#include "support/paid_sale.hpp"

namespace checkout_test {

using namespace sluice;
using namespace sluice::domain;
using namespace std::chrono_literals;
using test::group;
using test::paid_sale;

TEST_CASE("scenario 1: a slow authentication outlasts the hold and the visit", "[domain][checkout]") {
  paid_sale g;
  g.wait(290s);
  g.redirect();
  CHECK(g.look().redirect_url == paid_sale::page().redirect_url);
  CHECK(g.look().pay_before == g.now.wall + paid_sale::window);
  CHECK(g.head().payments.charges_open == 0); // admission is steered by this one
  CHECK(g.head().payments.checkouts_open == 1);
  g.wait(299s);
  CHECK(g.charges.empty());
  g.wait(20s);
  g.report(charge_step::check, payment_state::open); // at half time
  REQUIRE_FALSE(g.of("alice").state().visit);
  CHECK(g.block(1).counts().held == 4);
  g.hint();
  g.report(charge_step::check, payment_state::authorised);
  CHECK(g.block(1).counts().confirmed == 4); // before the money
  CHECK(g.look().redirect_url.empty());
  CHECK(g.open_charge(charge_step::capture).details->ref == paid_sale::page().ref);
  g.report(charge_step::capture, payment_state::captured);
  CHECK(g.look().state == reservation_state::confirmed);
  CHECK(g.head().sales.revenue == paid_sale::price);
  CHECK(g.head().payments.checkouts_total == 1);
  g.check_quiet();
}

TEST_CASE("scenario 2: a card declined on the provider's page fails nothing", "[domain][checkout]") {
  paid_sale g;
  g.redirect();
  g.hint();
  g.report(charge_step::check, payment_state::open);
  g.wait(5s);
  g.hint();
  g.report(charge_step::check, payment_state::authorised);
  g.report(charge_step::capture, payment_state::captured);
  CHECK(g.times(reservation_state::failed) == 0);
  CHECK(g.times(reservation_state::confirmed) == 1);
}

TEST_CASE("checkout: a payment without any hint is found by the last read", "[domain][checkout]") {
  paid_sale g;
  g.redirect();
  g.wait(300s);
  auto stale = g.open_charge(charge_step::check);
  g.wait(300s);
  g.run(g.alice,
        charge_settled{g.first, charge_step::check, stale.attempt, charge_outcome::done, {}, payment_state::open});
  g.fault(charge_step::check, charge_outcome::unknown, call_fault::busy);
  g.wait(5s);
  g.report(charge_step::check, payment_state::authorised);
  g.report(charge_step::capture, payment_state::captured);
  CHECK(g.look().state == reservation_state::confirmed);
  g.check_quiet();
}

TEST_CASE("scenario 4: hints that come together and twice cause one capture", "[domain][checkout]") {
  paid_sale g;
  g.redirect();
  payment_hint hint{g.first, "stripe"};
  g.run(g.alice, payment_hint{g.first, "another"});
  CHECK(g.charges.empty());
  g.run_together(g.alice, {hint, hint, hint});
  CHECK(g.open_charge(charge_step::check).attempt == 1);
  g.report(charge_step::check, payment_state::open);
  CHECK(g.charges.empty()); // the later hints wait a second, as one
  g.wait(1s);
  CHECK(g.open_charge(charge_step::check).attempt == 2);
  charge_settled found{g.first, charge_step::check, 2, charge_outcome::done, {}, payment_state::authorised};
  payment_hint approved{g.first, "stripe", payment_approval{"pi_1", paid_sale::price}};
  g.run_together(g.alice, {hint, found, approved, found, hint});
  REQUIRE(g.charges.size() == 1);
  CHECK(g.open_charge(charge_step::capture).attempt == 1);
  g.report(charge_step::capture, payment_state::captured);
  g.run_together(g.alice, {hint, approved, found});
  CHECK(g.times(reservation_state::confirmed) == 1);
  CHECK(g.times("redirected") == 1);
  g.check_quiet();
}

TEST_CASE("checkout: a buyer who sends hints all the time causes few reads", "[domain][checkout]") {
  paid_sale g;
  g.redirect();
  int reads = 0;
  for (int second = 0; second < 200; ++second, g.wait(1s)) {
    g.hint();
    for (; !g.charges.empty(); ++reads)
      g.report(charge_step::check, payment_state::open);
  }
  CHECK(reads > 10);
  CHECK(reads < 20);
}

TEST_CASE("scenario 5: a double click or a second tab gets the same page", "[domain][checkout]") {
  paid_sale g;
  auto answers = g.run_together(g.alice, {g.by_redirect(1), g.by_redirect(2), g.by_redirect(3)});
  for (const auto& answer : answers)
    CHECK(std::get<reservation_reply>(answer.value()).reservation == g.first);
  g.report(charge_step::open, payment_state::open);
  for (std::uint8_t n : {2, 4}) {
    auto again = g.get<reservation_reply>(g.alice, g.by_redirect(n));
    CHECK(again.reservation == g.first);
    CHECK(again.redirect_url == paid_sale::page().redirect_url);
  }
  CHECK(g.charges.empty());
  CHECK(g.of("alice").state().reservations.size() == 1);
}

TEST_CASE("scenario 6: a buyer who goes back gets the hold when the page is closed", "[domain][checkout]") {
  paid_sale g;
  g.redirect();
  auto pay_before = g.look().pay_before;
  g.wait(100s);
  CHECK(g.get<reservation_reply>(g.alice, abandon_payment{g.first}).redirect_url.empty());
  CHECK(g.refused(g.alice, g.by_redirect(2)) == errc::payment_running);
  SECTION("the next page has no more time than the first") {
    g.report(charge_step::cancel, payment_state::expired);
    CHECK(g.has_hold());
    g.check_quiet();
    g.redirect(3);
    CHECK(g.look(group::reservation_named(3)).pay_before == pay_before);
  }
  SECTION("if the provider does not close it, the seats are released instead") {
    g.wait(checkout_handler::closing_wait);
    CHECK_FALSE(g.has_hold());
    CHECK(g.block(1).counts().available == 10);
    g.report(charge_step::cancel, payment_state::none);
    g.check_quiet();
  }
  CHECK(g.look().state == reservation_state::failed);
  CHECK(g.look().reason == "PAYMENT_ABANDONED");
}

TEST_CASE("scenario 6: the seats of a buyer who walks away are free at the deadline", "[domain][checkout]") {
  paid_sale g;
  g.redirect();
  g.wait(paid_sale::window);
  CHECK(g.block(1).counts().held == 4);
  if (GENERATE(true, false))
    g.report(charge_step::check, payment_state::open);
  else
    g.wait(checkout_handler::closing_wait);
  CHECK(g.look().reason == "PAYMENT_TIMED_OUT");
  CHECK(g.block(1).counts().available == 10);
  g.report(charge_step::cancel, payment_state::expired);
  g.check_quiet();
}

TEST_CASE("scenario 7: an authorisation after the seats were freed is never captured", "[domain][checkout]") {
  paid_sale g;
  g.redirect();
  g.wait(paid_sale::window);
  auto last = g.open_charge(charge_step::check);
  g.wait(checkout_handler::closing_wait);
  g.run(g.alice, charge_settled{g.first, last.step, last.attempt, charge_outcome::done, {}, payment_state::authorised});
  g.hint();
  g.hint(payment_approval{"pi_1", paid_sale::price});
  REQUIRE(g.charges.size() == 1);
  g.report(charge_step::cancel, payment_state::voided);
  CHECK(g.times(reservation_state::failed) == 1);
  CHECK(g.head().sales.sold == 0);
  g.check_quiet();
}

TEST_CASE("scenario 13: a return with another amount or key, or after the deadline, is not confirmed",
          "[domain][checkout]") {
  paid_sale g{"toss"};
  g.redirect();
  SECTION("another amount or key") {
    auto wrong = GENERATE(payment_approval{"pi_1", 1}, payment_approval{"pi_2", paid_sale::price});
    g.hint(wrong);
    g.hint(wrong);
    CHECK(g.charges.empty());
    CHECK(g.times("rejected") == 1);
    g.hint(payment_approval{"pi_1", paid_sale::price}); // a forged return does not spoil the real one
    CHECK(g.awaits(charge_step::capture));
  }
  SECTION("after the deadline") {
    g.wait(paid_sale::window);
    g.hint(payment_approval{"pi_1", paid_sale::price});
    CHECK_FALSE(g.awaits(charge_step::capture));
  }
}

TEST_CASE("checkout: an authorisation of another amount, currency or mode is cancelled", "[domain][checkout]") {
  paid_sale g;
  g.redirect();
  auto said = paid_sale::page();
  auto cause = GENERATE(as<std::string>{}, "amount", "currency", "mode");
  if (cause == "amount")
    said.amount = 1;
  else if (cause == "currency")
    said.currency = "JPY";
  else
    said.mode = account_mode::live;
  g.hint();
  g.report(charge_step::check, payment_state::authorised, said);
  CHECK_FALSE(g.awaits(charge_step::capture));
  CHECK_THAT(g.all<payment_noted>().back().detail, Catch::Contains(cause));
  g.report(charge_step::cancel, payment_state::voided);
  CHECK(g.look().reason == "PAYMENT_MISMATCH");
  CHECK(g.has_hold());
  g.check_quiet();
}

TEST_CASE("scenario 14: after a decline at confirm the hold comes back", "[domain][checkout]") {
  paid_sale g{"toss"};
  g.redirect();
  g.hint(payment_approval{"pi_1", paid_sale::price});
  CHECK(g.refused(g.alice, abandon_payment{g.first}) == errc::payment_running);
  g.settle("alice", charge_step::capture, charge_outcome::refused, "REJECT_CARD_PAYMENT", payment_state::declined);
  CHECK(g.look().reason == "REJECT_CARD_PAYMENT");
  CHECK(g.of("alice").state().holds.at(group::hold_named(1)).declined == 1);
  g.report(charge_step::cancel, payment_state::declined);
  g.check_quiet();
  g.get<reservation_reply>(g.alice, g.by_redirect(2));
  CHECK(g.open_charge(charge_step::open).reservation == group::reservation_named(2));
}

TEST_CASE("checkout: waiting for the link costs neither the seats nor the hold's time", "[domain][checkout]") {
  paid_sale g;
  g.wait(290s);
  g.get<reservation_reply>(g.alice, g.by_redirect(1));
  auto asked = g.open_charge(charge_step::open);
  CHECK(asked.details->checkout == g.by_redirect(1).checkout);
  CHECK(asked.parts == g.look().parts);
  for (int i = 0; i < 10; ++i) {
    g.fault(charge_step::open, charge_outcome::unknown, call_fault::busy);
    g.wait(5s);
    CHECK(g.open_charge(charge_step::open).details == asked.details);
  }
  SECTION("the link comes") {
    g.report(charge_step::open, payment_state::open);
    CHECK(g.look().pay_before == g.now.wall + paid_sale::window);
  }
  SECTION("it does not come in time, and a page that is created later is closed") {
    g.wait(checkout_handler::link_wait - 50s);
    CHECK(g.look().reason == "PAYMENT_UNAVAILABLE");
    CHECK(std::get<hold_reply>(g.of("alice").ask(g.now, ask_hold{group::hold_named(1)})).expires_in_ms == 10'000);
    g.check_quiet();
    g.run(g.alice,
          charge_settled{
              g.first, charge_step::open, 11, charge_outcome::done, {}, payment_state::open, paid_sale::page()});
    CHECK(g.look().redirect_url.empty());
    g.report(charge_step::cancel, payment_state::expired);
    g.check_quiet();
  }
}

TEST_CASE("checkout: a refused key keeps the hold and counts no decline", "[domain][checkout]") {
  paid_sale g;
  bool is_card = GENERATE(true, false);
  for (std::uint8_t n = 1; n <= declines_max + 1; ++n) {
    auto pay = g.by_redirect(n);
    if (is_card)
      pay.method = payment_method::card;
    g.get<reservation_reply>(g.alice, pay);
    g.fault(is_card ? charge_step::authorise : charge_step::open, charge_outcome::refused, call_fault::key_refused);
    CHECK(g.look(pay.reservation).reason == "PAYMENT_UNAVAILABLE");
    CHECK(g.has_hold());
  }
  g.check_quiet();
}

TEST_CASE("checkout: a link that is not a web address is never shown", "[domain][checkout]") {
  paid_sale g;
  g.get<reservation_reply>(g.alice, g.by_redirect(1));
  auto said = paid_sale::page();
  said.redirect_url = GENERATE("", "javascript:alert(1)", "https://provider.example/\r\nSet-Cookie: a=b");
  g.report(charge_step::open, payment_state::open, said);
  CHECK(g.look().state == reservation_state::failed);
  CHECK(g.times("redirected") == 0);
  CHECK(g.has_hold());
  g.report(charge_step::cancel, payment_state::expired);
  g.check_quiet();
}

TEST_CASE("checkout: a stored error gets new keys, and then the payment is given up", "[domain][checkout]") {
  paid_sale g;
  g.redirect();
  g.hint(payment_approval{"pi_1", paid_sale::price});
  for (std::uint32_t generation = 0; generation <= key_generations_max; ++generation) {
    CHECK(g.open_charge(charge_step::capture).details->generation == generation);
    g.fault(charge_step::capture, charge_outcome::unknown, call_fault::stored_error, payment_state::authorised);
  }
  CHECK(g.look().reason == "PAYMENT_UNAVAILABLE");
  CHECK(g.has_hold());
  g.fault(charge_step::cancel, charge_outcome::unknown, call_fault::stored_error, payment_state::authorised);
  CHECK(g.open_charge(charge_step::cancel).details->generation == 1);
  if (GENERATE(true, false)) { // a provider without authorisations may still carry out one of the captures
    g.report(charge_step::cancel, payment_state::expired);
    CHECK(g.head().payments.charges_resting == 1);
    g.wait(1s);
  }
  g.report(charge_step::cancel, payment_state::voided);
  g.check_quiet();
}

TEST_CASE("checkout: only the event's current account can be paid", "[domain][checkout]") {
  paid_sale g;
  auto outdated = g.by_redirect(1);
  g.show.payment = "toss";
  g.define(g.show);
  CHECK(g.refused(g.alice, outdated) == errc::method_not_accepted);
  CHECK(std::get<refusal>(*g.pay("alice", g.alice_visit, 1, 2)).why == errc::method_not_accepted);
  CHECK(g.charges.empty());
  g.buy();
}

TEST_CASE("checkout: feature level 4 has none of the new fields, and its payments finish at level 5",
          "[domain][checkout]") {
  paid_sale g{"", 4};
  g.pay("alice", g.alice_visit, 1, 1);
  CHECK_FALSE(g.open_charge(charge_step::authorise).details);
  g.settle("alice", charge_step::authorise, charge_outcome::done);
  CHECK_FALSE(g.open_charge(charge_step::capture).details);
  CHECK(g.all<reservation_moved>().back().method == payment_method{});
  CHECK(g.head().payments.checkouts_total == 0);
  g.now.level = 5;
  g.settle("alice", charge_step::capture, charge_outcome::unknown);
  g.wait(1s);
  CHECK(g.open_charge(charge_step::capture).details->generation == 0);
  g.settle("alice", charge_step::capture, charge_outcome::done);
  CHECK(g.all<reservation_moved>().back().method == payment_method::card);
  g.check_quiet();
}

} // namespace checkout_test
