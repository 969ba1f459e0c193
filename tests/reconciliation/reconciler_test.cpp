// Reconciliation of a running sale.
#include "reconciliation/sale_world.hpp"
#include "services/reconciliation/payment_rules.hpp"
#include "services/reconciliation/verdict.hpp"

namespace reconciler_test {

using namespace sluice;
using namespace sluice::test;

namespace {

list_page refused(call_fault fault, milliseconds come_back = {}) {
  return {.fault = fault, .come_back = come_back, .failure = "answered 401"};
}

} // namespace

TEST_CASE("reconciler: a sale that adds up changes nothing", "[reconciliation]") {
  sale_world w{GENERATE(std::string{}, std::string{"stripe"})};
  w.buy("ann", 0);
  w.buy("bob", 1);
  auto other_shop = make_routed_id<reservation_id>(slot_of(group::number), group::number, {200});
  w.provider.add(w.placed().definition.payment, other_shop, w.cluster.now.wall, payment_state::captured, 1, "sale=x.1");
  auto records = w.cluster.facts.size();
  w.pass(1min);
  auto report = w.reconcile();
  CHECK(report.mismatches.empty());
  CHECK(provider_word(report.compared) == "COMPARED");
  CHECK(w.cluster.facts.size() == records);
}

TEST_CASE("reconciler: a rate-limited list waits, and resumes at the same page", "[reconciliation]") {
  sale_world w;
  for (seat_index seat = 0; seat < 6; ++seat)
    w.buy("user" + std::to_string(seat), seat);
  std::vector<std::pair<std::string, wall_time>> asked;
  w.provider.list_habit = [&](const list_query& q) {
    asked.emplace_back(q.cursor, w.cluster.now.wall);
    return asked.size() == 2 ? std::optional{refused(call_fault::busy, 3s)} : std::nullopt;
  };
  CHECK(provider_word(w.reconcile().compared) == "COMPARED");
  REQUIRE(asked.size() == 4);
  CHECK(asked[2].first == asked[1].first);
  CHECK(asked[2].second - asked[1].second >= 3s);
  SECTION("one that is refused for good ends") {
    w.provider.list_habit = [](const list_query&) { return refused(call_fault::busy); };
    CHECK(provider_word(w.reconcile().compared) == "AWAY");
  }
}

TEST_CASE("reconciler: a payment in an unknown state is named, and the others are compared", "[reconciliation]") {
  sale_world w{GENERATE(std::string{}, std::string{"stripe"})};
  auto odd = w.buy("ann", 0);
  auto refunded = w.buy("bob", 1);
  auto& entry = w.change(odd);
  entry.state.reset();
  entry.state_text = "FROZEN";
  w.change(refunded).state = payment_state::refunded;
  CHECK(w.listed() == ids{id_of("UNKNOWN_STATE", odd), id_of("NOT_PAID", refunded)});
  CHECK(w.has_logged("FROZEN"));
  CHECK(w.found().stopped.empty());
}

TEST_CASE("reconciler: a list that lags raises no alarm", "[reconciliation]") {
  sale_world w;
  w.provider.lag = 15s;
  w.buy("ann", 0);
  CHECK(w.listed().empty());
  CHECK(w.provider.reads == 1);
}

TEST_CASE("reconciler: an accepted mismatch is reported again when it changes", "[reconciliation]") {
  sale_world w;
  auto id = w.buy("ann", 0);
  auto paid = w.booking_of(id).last.amount;
  w.change(id).report.amount = paid - 10;
  auto wrong = ids{id_of("WRONG_AMOUNT", id)};
  REQUIRE(w.listed() == wrong);
  CHECK(w.listed(false, wrong).empty());
  CHECK(w.booking_of(id).split().revenue() == paid - 10);
  w.restart();
  CHECK(w.listed().empty());
  w.change(id).report.amount = paid - 20;
  CHECK(w.listed() == wrong);
  CHECK(w.try_reconcile(false, {"nothing"}).why().code == errc::not_found);
}

TEST_CASE("reconciler: a silent provider lifts no stop", "[reconciliation]") {
  sale_world w;
  auto lost = w.lose(3);
  w.pass(25s);
  REQUIRE(w.found().stopped == std::vector<block_number>{{1}});
  w.provider.list_habit = [](const list_query&) { return refused(call_fault::key_refused); };
  CHECK(w.listed() == ids{"unchecked"});
  CHECK(w.found().stopped.size() == 1);
  CHECK(w.listed(false, {"unchecked"}).empty());
  CHECK(w.found().stopped.empty());
  w.provider.list_habit = nullptr;
  CHECK(w.listed() == ids{id_of("LOST_SALE", lost)});
}

TEST_CASE("reconciler: a paused leader neither stops nor undoes what its successor sold", "[reconciliation]") {
  sale_world w;
  w.restore({.is_brief = true});
  REQUIRE(w.found().count == 0);
  w.records_seen = w.cluster.facts.size();
  w.buy("ann", 0);
  w.change(w.buy("bob", 1, false)).state = payment_state::authorised;
  w.is_confirmed_leader = false;
  w.pass(1min);
  CHECK_FALSE(w.try_reconcile(true));
  CHECK(w.found().count == 0);
  CHECK(w.session_calls.empty());
}

TEST_CASE("reconciler: a difference that is seen only once is none", "[reconciliation]") {
  sale_world w;
  w.reconcile();
  w.records_seen = w.cluster.facts.size();
  w.buy("ann", 0);
  int lists = 0;
  w.provider.list_habit = [&](const list_query&) {
    if (++lists == 2)
      w.records_seen.reset();
    return std::nullopt;
  };
  CHECK(w.listed().empty());
  CHECK(lists == 2);
  CHECK(w.found().count == 0);
}

TEST_CASE("scenario 3: a payment on a page is found without a return or a webhook", "[reconciliation]") {
  sale_world w{"stripe"};
  auto id = w.buy("ann", 0, false);
  w.pass(2min);
  w.settle("ann", id, payment_state::open); // the read for the page's own creation
  w.session_calls.clear();
  w.change(id).state = payment_state::authorised;
  w.pass(11s);
  REQUIRE(w.sent<payment_hint>() > 0);
  w.settle("ann", id, payment_state::authorised);
  w.settle("ann", id, payment_state::captured);
  w.change(id).state = payment_state::captured;
  CHECK(w.booking_of(id).last.state == reservation_state::confirmed);
  auto hints = w.sent<payment_hint>();
  w.pass(1min);
  CHECK(w.sent<payment_hint>() == hints);
  CHECK(w.listed().empty());
}

TEST_CASE("reconciler: three idle nodes stay within Stripe's read quota, and list everything daily",
          "[reconciliation]") {
  sale_world w{"stripe"};
  w.buy("ann", 0);
  w.pass(2h, 1s);
  w.provider.queries.clear();
  w.provider.reads = 0;
  w.pass(24h, 5s);
  CHECK(std::ranges::count(w.provider.queries, list_query::kind::all, &list_query::what) == 1);
  CHECK(w.provider.queries.size() > 24);
  CHECK(3 * 30 * (w.provider.queries.size() + w.provider.reads) < 10'000);
}

TEST_CASE("scenario 19: a refund that fails a week later is owed", "[reconciliation]") {
  sale_world w{"stripe"};
  auto id = w.buy("ann", 0);
  w.cluster.run(entity_ref::of_session(group::number, "ann"),
                refund_reservation{.reservation = id, .key = "k", .amount = 10, .reason = "late"});
  payment_report report{.refunded = 10, .refunds = {{"re_1", 1, 10, refund_state::succeeded}}};
  w.settle("ann", id, payment_state::captured, report);
  auto& refunded = w.change(id).report;
  refunded.refunded = 10;
  refunded.refunds = report.refunds;
  CHECK(w.listed().empty());
  CHECK(refunds_in(w.reconcile().compared.sale->records.book).amount == 10);
  w.pass(7 * 24h, 10min);
  auto& failed = w.change(id).report;
  failed.refunded = 0;
  failed.refunds.front().state = refund_state::failed;
  w.pass(16min, 1s);
  CHECK(w.booking_of(id).refunds.at(0).state == refund_state::failed);
  CHECK(w.sent<note_provider_change>() == 1);
  CHECK(w.listed().empty());
}

TEST_CASE("scenario 20: a dashboard refund and a dispute are recorded and named", "[reconciliation]") {
  sale_world w{"stripe"};
  auto refunded = w.buy("ann", 0);
  auto disputed = w.buy("bob", 1);
  w.pass(5min, 1s);
  auto& report = w.change(refunded).report;
  report.refunded = 10;
  report.refunds = {{"re_1", 0, 10, refund_state::succeeded}};
  w.change(disputed).report.dispute = dispute_state::open;
  w.pass(5min, 1s);
  CHECK(w.found().count == 2);
  CHECK(w.booking_of(refunded).refunds.at(0).source == refund_source::provider);
  CHECK(w.booking_of(disputed).dispute == dispute_state::open);
  auto both = ids{id_of("PROVIDER_REFUND", refunded), id_of("DISPUTED", disputed)};
  CHECK(w.listed(true) == both);
  CHECK(w.cluster.the_event().head().sales.sold == 2);
  CHECK(w.cluster.charges.empty());
  CHECK(w.listed(false, both).empty());
  w.change(disputed).report.dispute = dispute_state::lost;
  CHECK(w.listed() == ids{both[1]});
}

TEST_CASE("reconciler: a dispute follows the provider, and an accepted one does not hide the next",
          "[reconciliation]") {
  using enum dispute_state;
  sale_world w{"stripe"};
  auto id = w.buy("ann", 0);
  w.pass(5min, 1s);
  for (auto state : {inquiry, open, lost, open, won, open, lost, won}) {
    w.change(id).report.dispute = state;
    w.change(id).report.lost_to_disputes = state == lost ? 7 : 0;
    w.pass(5min, 1s);
    CHECK(w.booking_of(id).dispute == state);
    auto is_note = [](const auto& f) { return std::holds_alternative<payment_noted>(f); };
    auto note = std::find_if(w.cluster.facts.rbegin(), w.cluster.facts.rend(), is_note);
    CHECK(std::get<payment_noted>(*note).amount == (state == lost ? 7 : 0));
    auto listed = w.listed();
    CHECK(listed == (state == won ? ids{} : ids{id_of("DISPUTED", id)}));
    CHECK(w.listed(false, listed).empty());
  }
}

TEST_CASE("reconciler: only a read changes a decided dispute", "[reconciliation]") {
  using enum dispute_state;
  sale_world w{"stripe"};
  auto b = w.booking_of(w.buy("ann", 0));
  auto listed = GENERATE(open, lost, inquiry);
  provider_answer read;
  read.payment = payment_state::captured;
  provider_payment p;
  p.take(listed_payment{.state = payment_state::captured, .report = {.dispute = listed}}, true);
  p.take(read, b.changed); // the key may not read disputes
  CHECK(unrecorded_change(b, p).value().report.dispute == listed);
  b.dispute = won;
  CHECK_FALSE(unrecorded_change(b, p));
  CHECK(differences(b, p).empty());
  read.report.dispute = listed;
  p.take(read, b.changed);
  CHECK(unrecorded_change(b, p).value().report.dispute == listed);
}

TEST_CASE("reconciler: an event has payments on two accounts", "[reconciliation]") {
  sale_world w;
  auto by_card = w.buy("ann", 0);
  auto d = w.placed().definition;
  d.payment = "stripe";
  w.cluster.define(d);
  auto on_page = w.buy("bob", 1);
  CHECK(w.listed().empty());
  w.change(by_card).state = payment_state::voided;
  w.change(on_page).state = payment_state::voided;
  CHECK(w.listed() == ids{id_of("NOT_PAID", by_card), id_of("NOT_PAID", on_page)});
}

} // namespace reconciler_test
