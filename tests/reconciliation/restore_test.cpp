// Reconciliation after a restore from an older backup.
#include "domain/model/payment/restores.hpp"
#include "reconciliation/sale_world.hpp"
#include "services/reconciliation/repair_stock.hpp"

#include <random>

namespace reconciled_restore_test {

using namespace sluice;
using namespace sluice::test;

TEST_CASE("scenario 21: nothing is sold until the list has caught up", "[reconciliation]") {
  sale_world w{GENERATE(std::string{}, std::string{"stripe"})};
  w.provider.lag = 30s;
  auto paid = w.lose(3);
  auto authorised = w.lose(4, payment_state::authorised);
  auto open = w.lose(5, payment_state::open);
  w.restore();
  CHECK(w.is_secured);
  CHECK(w.listed() == ids{"restored", "catching-up"});
  w.pass(20s);
  w.restart();
  w.pass(29s);
  CHECK(w.found().awaits_list);
  w.pass(3s);
  CHECK_FALSE(w.found().awaits_list);
  CHECK(w.found().stopped.size() == 3); // until an operator repairs
  for (const auto& stray : {authorised, open}) {
    CHECK(w.booking_of(stray).last.state == reservation_state::failed);
    CHECK(std::ranges::any_of(
        w.cluster.charges, [&](const charge& c) { return c.reservation == stray && c.step == charge_step::cancel; }));
  }
  CHECK(w.listed() == ids{id_of("LOST_SALE", paid), "restored"});
  CHECK(w.listed(true).empty());
  CHECK(w.booking_of(paid).last.restored);
  CHECK(w.booking_of(paid).last.account.name == w.placed().definition.payment);
  w.buy("ann", 4);
}

TEST_CASE("restore: a payment that the list still shows as authorised is not undone once it is captured",
          "[reconciliation]") {
  sale_world w;
  w.provider.lag = 30s;
  auto id = w.lose(3, payment_state::authorised);
  w.pass(31s);
  w.change(id).state = payment_state::captured;
  w.restore();
  CHECK(w.listed() == ids{id_of("LOST_SALE", id), "restored", "catching-up"});
  CHECK(w.session_calls.empty());
}

TEST_CASE("restore: a cluster that was never restored undoes nothing", "[reconciliation]") {
  sale_world w;
  w.lose(3, payment_state::authorised);
  CHECK(w.listed(true).empty());
  CHECK(w.session_calls.empty());
}

TEST_CASE("restore: one repair waits for the list, and settles a seat that was cancelled and resold",
          "[reconciliation]") {
  sale_world w;
  w.provider.lag = 30s;
  auto first = w.buy("ann", 0);
  w.change(first).state = payment_state::refunded;
  auto second = w.lose(0);
  w.restore();
  auto report = w.reconcile(true);
  CHECK(report.mismatches.empty());
  CHECK(report.settled == 2);
  CHECK(w.booking_of(first).last.state == reservation_state::refunded);
  CHECK(w.booking_of(second).last.state == reservation_state::confirmed);
  CHECK(w.cluster.charges.empty());
}

TEST_CASE("restore: without a payment list, the sale waits for an operator", "[reconciliation]") {
  sale_world w;
  w.provider.lag = 30s;
  auto is = GENERATE(list_page::outcome::not_offered, list_page::outcome::failed);
  w.provider.list_habit = [is](const list_query& q) {
    return q.sale.empty() ? std::nullopt : std::optional{list_page{.is = is, .failure = "answered 401"}};
  };
  w.restore({.is_brief = true}); // which needs no operator if there is a list
  bool has_no_list = is == list_page::outcome::not_offered;
  CHECK(w.is_secured == has_no_list);
  w.pass(1min);
  CHECK(w.is_secured);
  CHECK(w.found().stopped.size() == 3);
  CHECK(w.listed() == ids{has_no_list ? "restored" : "unchecked"});
  w.reconcile(true);
  CHECK(w.found().stopped.empty() == has_no_list);
}

TEST_CASE("restore: an external event stays stopped until an operator accepts its orders", "[reconciliation]") {
  sale_world w{std::string{external_payment}};
  for (int restores = 0; restores < 2; ++restores) {
    w.restore();
    CHECK(w.is_secured);
    w.restart();
    w.pass(1min);
    CHECK(w.listed(true) == ids{"orders"});
    CHECK(w.found().stopped.size() == 3);
    CHECK(w.listed(false, {"orders"}).empty());
    CHECK(w.found() == mismatches{});
  }
  CHECK(w.provider.queries.empty());
}

TEST_CASE("restore: an event that is applied again finds the payments made under its lost number", "[reconciliation]") {
  sale_world w{GENERATE(std::string{}, std::string{"stripe"})};
  const auto& id = w.placed().definition.id;
  w.catalogue.former_events = {{{40}, id}};
  w.lose(1, payment_state::captured, {40}); // of an event that this cluster has deleted
  auto lost = w.lose(2, payment_state::captured, {41});
  SECTION("not without a restore") {
    CHECK(w.listed().empty());
  }
  SECTION("not long after one") {
    w.catalogue.restored_at = w.cluster.now.wall - restore_period - 1h;
    CHECK(w.listed().empty());
  }
  SECTION("also if a recovery removed that number") {
    w.catalogue.restored_at = w.cluster.now.wall - 1h;
    w.catalogue.former_events.push_back(w.catalogue.lost_events.emplace_back(former_event{{41}, id}));
    CHECK(w.listed() == ids{id_of("LOST_SALE", lost)});
  }
  SECTION("soon after one") {
    w.catalogue.restored_at = w.cluster.now.wall - 1h;
    CHECK(w.listed() == ids{id_of("LOST_SALE", lost)});
    CHECK(w.listed(true).empty());
    REQUIRE(w.catalogue_calls.size() == 1);
    CHECK(w.catalogue_calls[0].lost == event_number{41});
    w.restart();
    CHECK(w.listed().empty());
  }
}

TEST_CASE("restore: no paid seat is ever on sale, whatever the provider and the leaders do", "[reconciliation]") {
  for (unsigned seed = 1; seed <= 60; ++seed) {
    CAPTURE(seed);
    std::minstd_rand dice{seed * 7'919};
    sale_world w{seed % 2 == 0 ? "" : "stripe"};
    w.provider.lag = milliseconds{dice() % 20'000};
    std::vector<reservation_id> paid;
    for (seat_index seat = 0; seat < 6; ++seat) {
      auto id = w.lose(seat, payment_state::authorised);
      w.cluster.pass(milliseconds{dice() % 4'000});
      if (seat == 5 || dice() % 3 != 0)
        w.change(paid.emplace_back(id)).state = payment_state::captured;
    }
    w.provider.list_habit = [&](const list_query&) -> std::optional<list_page> {
      if (dice() % 4 != 0)
        return std::nullopt;
      return list_page{.fault = dice() % 2 == 0 ? call_fault::busy : call_fault::none};
    };
    w.restore();
    for (int step = 0; step < 600; ++step) {
      REQUIRE(std::ranges::count(w.found().stopped, block_number{1}) == 1);
      if (w.is_secured && dice() % 150 == 0)
        w.restart();
      w.pass(100ms);
    }
    w.provider.list_habit = nullptr;
    w.pass(31s);
    REQUIRE(w.listed(true).empty());
    CHECK(w.cluster.the_event().head().sales.sold == paid.size());
    CHECK(w.cluster.charges.size() == 6 - paid.size());
  }
}

TEST_CASE("restore: a rebuilt booking has the price that was paid", "[reconciliation]") {
  sale_world w;
  auto lost = w.lose(3);
  auto edited = w.placed().definition;
  edited.categories[0].price += GENERATE(1'000, -1'000);
  w.cluster.define(edited);
  w.restore();
  w.reconcile(true);
  auto rebuilt = w.booking_of(lost).last;
  REQUIRE(rebuilt.state == reservation_state::confirmed);
  CHECK(price_of(rebuilt.parts) == rebuilt.amount);
}

TEST_CASE("restore: each item gets the price that its payment records", "[reconciliation]") {
  sale_world w;
  std::vector<priced_part> paid{{{1}, false, {{3, 0, 1'000}, {4, 0, 1'000}, {5, 0, 3'000}}}};
  auto lost = w.lose(3);
  w.change(lost).metadata = payment_metadata(w.sale(), w.placed(), paid) + time_metadata({}) + price_metadata(paid);
  CHECK(w.change(lost).metadata.ends_with("; prices=1000*2,3000"));
  w.restore();
  w.reconcile(true);
  CHECK(items_of(w.booking_of(lost).last.parts) == items_of(paid));
}

TEST_CASE("restore: nobody is told to refund a booking that only the feed has lost", "[reconciliation]") {
  sale_world w;
  auto valid = w.buy("ann", 9);
  w.cluster.facts.clear();
  w.restore();
  auto found = w.reconcile().mismatches;
  auto lost = std::ranges::find(found, id_of("LOST_SALE", valid), &reconciliation::mismatch::id);
  REQUIRE(lost != found.end());
  CHECK_THAT(lost->remedy, Catch::Contains("do not refund it"));
}

TEST_CASE("restore: a second payment does not get a cancelled seat that the event no longer has", "[reconciliation]") {
  sale_world w;
  auto first = w.buy("ann", 9);
  w.change(first).state = payment_state::refunded;
  auto second = w.lose(9);
  auto other = w.lose(3);
  auto whole = w.placed().definition;
  auto smaller = whole;
  smaller.sections[0].blocks[0].rows[0].seats.pop_back();
  w.cluster.get<event_reply>(entity_ref::of_event(group::number), define_event{smaller, 42, "test", {}, true});
  w.restore();
  CHECK(w.listed(true) == ids{id_of("LOST_SALE", second), "restored"});
  CHECK(w.booking_of(first).last.state == reservation_state::refunded);
  CHECK(w.booking_of(other).last.state == reservation_state::confirmed);
  w.cluster.define(whole);
  CHECK(w.listed(true).empty());
  CHECK(w.booking_of(second).last.state == reservation_state::confirmed);
}

TEST_CASE("restore: cancelled places beyond an area's capacity go to no other payment", "[reconciliation]") {
  sale_world w;
  sale_snapshot sale;
  sale.placed = std::make_shared<placed_event>(w.placed());
  sale.stock[{3}].taken = w.placed().blocks.at(2).capacity + 2;
  repair_stock stock{sale};
  stock.release({group::places(3, 3)});
  CHECK_FALSE(stock.is_resold({group::places(3, 3)}));
  CHECK_FALSE(stock.claim({group::places(3, 2)}));
  CHECK(stock.claim({group::places(3, 1)}));
}

} // namespace reconciled_restore_test
