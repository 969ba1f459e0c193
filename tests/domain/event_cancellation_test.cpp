// Cancelling a whole event.
#include "support/paid_sale.hpp"

namespace event_cancellation_test {

using namespace sluice;
using namespace sluice::domain;
using namespace std::chrono_literals;
using test::group;
using test::paid_sale;

namespace {

const control_event forced_removal{event_action::remove, {}, true, "root"};

} // namespace

TEST_CASE("event cancellation: it closes the event for good, and is recorded once", "[domain][cancel_event]") {
  paid_sale g;
  CHECK(g.refused(g.event_ref, cancel_event{""}) == errc::bad_value);
  g.get<done>(g.event_ref, cancel_event{"storm", "root"});
  auto record = g.all<event_changed>().back();
  CHECK(record.what == "cancelled");
  CHECK(record.detail == "storm");
  CHECK(record.by == "root");
  auto facts = g.facts.size();
  g.get<done>(g.event_ref, cancel_event{"again"});
  CHECK(g.facts.size() == facts);
  if (GENERATE(true, false)) // before the walk has reached her
    CHECK(g.refused(g.alice, g.by_redirect(1)) == errc::event_closed);
  g.wait(2s);
  CHECK(g.block(1).counts().available == 10);
  CHECK(g.refused(g.event_ref, control_event{event_action::open, {}, false, "root"}) == errc::action_not_allowed);
  g.show.sale_opens_at = g.now.wall + 1s;
  g.define(g.show);
  g.wait(2s);
  CHECK(g.refused(g.event_ref, join{"bob"}) == errc::event_closed);
  CHECK(g.head().cancellation->progress.visited_all);
  g.check_quiet();
}

TEST_CASE("event cancellation: an open checkout ends, even after its visit", "[domain][cancel_event]") {
  paid_sale g;
  g.redirect();
  g.get<done>(g.event_ref, complete_visit{"alice", {1}});
  CHECK_THAT(g.get<refusal>(g.event_ref, forced_removal).detail, Catch::Contains("checkout"));
  g.get<done>(g.event_ref, cancel_event{"storm"});
  g.wait(1s);
  CHECK(g.look().reason == "EVENT_CANCELLED");
  CHECK(g.block(1).counts().available == 10);
  g.report(charge_step::cancel, payment_state::expired);
  g.check_quiet();
}

TEST_CASE("event cancellation: a payment that completes later is refunded", "[domain][cancel_event]") {
  paid_sale g;
  g.redirect();
  g.hint(payment_approval{"pi_1", paid_sale::price});
  g.get<done>(g.event_ref, cancel_event{"storm"});
  g.wait(3s);
  REQUIRE(g.head().cancellation->progress.visited_all);
  g.report(charge_step::capture, payment_state::captured);
  g.accept_refund();
  CHECK(g.look().state == reservation_state::refunded);
  CHECK(g.look().refunds.at(0).source == refund_source::event);
  CHECK(g.look().refunds.at(0).reason == "storm");
  CHECK(g.head().sales.sold == 0);
  g.check_quiet();
}

TEST_CASE("event cancellation: a disputed payment is not refunded, and is owed until the dispute is lost",
          "[domain][cancel_event]") {
  paid_sale g;
  g.buy();
  auto dispute = GENERATE(dispute_state::open, dispute_state::lost);
  g.run(g.alice, note_provider_change{g.first, {.dispute = dispute}});
  g.get<done>(g.event_ref, cancel_event{"storm"});
  g.wait(1s);
  CHECK(g.head().sales.sold == 0);
  CHECK(g.head().sales.revenue == (dispute == dispute_state::open ? 0 : paid_sale::price)); // a chargeback is no refund
  CHECK(g.head().payments.money_owed == (dispute == dispute_state::open ? paid_sale::price : 0));
  g.check_quiet();
}

TEST_CASE("event cancellation: a buyer from a priority lane is refunded too", "[domain][cancel_event]") {
  paid_sale g{""};
  g.show.lanes = {{"members", "Members", 1, {"CODE"}}};
  g.define(g.show);
  auto ticket = g.get<ticket_reply>(g.event_ref, join{"member", false, {}, "CODE"}).ticket;
  g.wait(1s);
  auto visit = g.get<visit_reply>(g.event_ref, claim_turn{"member", ticket, admission_id{{7}}}).id;
  g.hold("member", visit, 2, {group::places(3, 1)});
  g.pay("member", visit, 2, 2);
  g.settle("member", charge_step::authorise, charge_outcome::done);
  g.settle("member", charge_step::capture, charge_outcome::done);
  g.get<done>(g.event_ref, cancel_event{"storm"});
  g.wait(3s);
  CHECK(g.state_of("member", 2) == reservation_state::refund_pending);
}

TEST_CASE("event cancellation: every buyer is refunded once, a bounded number at a time", "[domain][cancel_event]") {
  constexpr std::size_t buyers = 230;
  paid_sale g{""};
  g.show.areas[0].capacity = 1'000;
  g.define(g.show);
  std::map<reservation_id, std::string> owners;
  for (std::uint8_t n = 2; n < buyers + 2; ++n) {
    auto user = "buyer" + std::to_string(n);
    g.pass(100ms);
    auto visit = g.admit(user);
    g.hold(user, visit, n, {group::places(3, 1)});
    g.pay(user, visit, n, n);
    g.settle(user, charge_step::authorise, charge_outcome::done);
    g.settle(user, charge_step::capture, charge_outcome::done);
    owners.emplace(group::reservation_named(n), user);
  }
  g.get<done>(g.event_ref, cancel_event{"storm"});
  CHECK(g.head().cancellation->progress.seats == buyers);
  std::size_t refunds = 0;
  for (int round = 0; round < 3; ++round) {
    g.wait(5s);
    CHECK(g.block(1).counts().held == 0); // alice's hold does not wait for the refunds
    CHECK(std::ssize(g.charges) <= refunds_in_flight_max);
    CHECK(g.refused(g.event_ref, forced_removal) == errc::event_in_sale);
    for (; !g.charges.empty(); ++refunds)
      g.settle(owners.at(g.charges.front().reservation), charge_step::refund, charge_outcome::done);
  }
  CHECK(refunds == buyers);
  CHECK(g.times(reservation_state::refunded) == buyers);
  CHECK(g.head().sales.revenue == 0);
  CHECK(g.the_area(3).counts().available == 1'000);
  g.get<done>(g.event_ref, control_event{event_action::remove, {}, false, "root"});
}

} // namespace event_cancellation_test
