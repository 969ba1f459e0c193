// What a restored sale waits for, and which bookings stay frozen.
#include "reconciliation/sale_world.hpp"
#include "services/reconciliation/payment_rules.hpp"
#include "services/reconciliation/repair_stock.hpp"
#include "services/reconciliation/verdict.hpp"

namespace freeze_test {

using namespace sluice;
using namespace sluice::test;

namespace {

struct restored_world : sale_world {
  restored_world() : sale_world{"stripe"} {}

  /// A payment for seats 0 and 1, of which one was refunded.
  reservation_id lose_half_returned() {
    auto id = lose(0);
    auto& payment = change(id);
    payment.metadata = payment_metadata(sale(), placed(), {{{1}, false, {{0}, {1}}}});
    payment.report.amount = 10'000;
    payment.report.refunded = 5'000;
    return id;
  }

  void return_without_money(const reservation_id& id, seat_index seat) {
    cluster.get<reservation_reply>(entity_ref::of_session(group::number, booking_of(id).last.user),
                                   refund_reservation{id, "named", {group::seats(1, {seat})}, 0});
  }

  bool has_only(const reservation_id& id, seat_index seat) {
    return wanted_of(booking_of(id).last.parts) == std::vector{group::seats(1, {seat})};
  }
};

} // namespace

TEST_CASE_METHOD(restored_world, "freeze: after a plain backup, the sale waits for an operator", "[reconciliation]") {
  restore();
  if (GENERATE(false, true))
    restore({.is_brief = true}); // the second restore does not end the first one's wait
  restart();
  pass(1min);
  CHECK(listed() == ids{"restored"});
  CHECK(found().stopped.size() == 3);
  CHECK((GENERATE(false, true) ? listed(true) : listed(false, {"restored"})).empty());
  CHECK(found() == mismatches{});
}

TEST_CASE_METHOD(restored_world, "freeze: a payment from long after the backup's end keeps the sale waiting",
                 "[reconciliation]") {
  provider.lag = 30s;
  backup_end = cluster.now.wall;
  bool is_late = GENERATE(false, true);
  pass(is_late ? 20s : 10s);
  auto lost = lose(2);
  change(lost).metadata += time_metadata(cluster.now.wall);
  pass(1s);
  restore({.is_brief = true});
  if (GENERATE(false, true))
    restart();
  pass(1min);
  CHECK(found().awaits_operator == is_late);
  CHECK(found().stopped.empty() != is_late);
  CHECK(listed(true).empty());
  pass(1min);
  CHECK(has_only(lost, 2));
  CHECK(found() == mismatches{});
}

TEST_CASE_METHOD(restored_world, "freeze: a free event waits unless the log was restored to its end",
                 "[reconciliation]") {
  auto d = placed().definition;
  for (auto& category : d.categories)
    category.price = 0;
  cluster.define(d);
  bool is_brief = GENERATE(false, true);
  restore({.is_brief = is_brief});
  CHECK(is_secured);
  CHECK(found().stopped.empty() == is_brief);
  CHECK(listed(true).empty());
}

TEST_CASE_METHOD(restored_world, "freeze: a repair that leaves a seat in doubt does not resume the sale",
                 "[reconciliation]") {
  buy("ann", 0);
  auto second = lose(0); // Ann may have moved to any other seat
  restore();
  CHECK(listed(true) == ids{id_of("LOST_SALE", second), "restored"});
  CHECK(found().stopped.size() == 3);
  listed(false, {"restored"});
  CHECK(found().stopped == std::vector<block_number>{{1}});
}

TEST_CASE_METHOD(restored_world, "freeze: after a restore to the end, only a booking that differs needs an operator",
                 "[reconciliation]") {
  provider.lag = 30s;
  auto refunded = buy("ann", 0);
  buy("bob", 1);
  change(refunded).report.refunded = 1'000;
  auto lost = lose(2);
  restore({.is_brief = true});
  restart();
  pass(35s);
  CHECK(has_only(lost, 2));
  CHECK(found().stopped.empty());
  CHECK(found().frozen == std::vector{refunded});

  provider.list_habit = [](const list_query&) { return list_page{.failure = "answered 500"}; };
  restart();
  pass(1min);
  CHECK(found().frozen == std::vector{refunded});
  provider.list_habit = nullptr;
  restart();
  CHECK(listed(false, {id_of("PROVIDER_REFUND", refunded)}).empty());
  CHECK(found() == mismatches{});

  // The restore is over: later differences freeze nothing, and are not repaired unasked.
  change(refunded).report.refunded = 2'000;
  lose(3);
  pass(2min);
  CHECK(listed().size() == 2);
  CHECK_FALSE(found().freezes_any());
}

TEST_CASE_METHOD(restored_world, "freeze: a lost payment replaces the hold that it paid for, and no other",
                 "[reconciliation]") {
  auto hold = [this](const std::string& user, ticket_number entry, seat_index seat) {
    auto id = make_routed_id<hold_id>({}, group::number, {static_cast<std::uint8_t>(seat)}, entry);
    cluster.get<hold_reply>(entity_ref::of_session(group::number, user),
                            request_hold{{"hold"}, cluster.admit(user), id, {group::seats(1, {seat})}});
  };
  hold("ann", {1}, 0);
  hold("bob", {2}, 1);
  hold("cat", {3}, 2);
  auto anns = lose(0, payment_state::captured, group::number, {1});
  auto eves = lose(1, payment_state::captured, group::number, {4});
  auto cats = lose(2, payment_state::captured, group::number, {3});
  change(cats).report.refunded = 1'000;
  restore({.is_brief = true});
  pass(10s);
  CHECK(has_only(anns, 0));
  CHECK(listed(true) == ids{id_of("LOST_SALE", eves), id_of("LOST_SALE", cats)});
  CHECK(cluster.block(1).counts().held == 2);
}

TEST_CASE_METHOD(restored_world, "freeze: a lost payment replaces the hold of a rebooking that keeps a seat",
                 "[reconciliation]") {
  reconciliation::sale_snapshot snapshot;
  snapshot.placed = std::make_shared<const placed_event>(placed());
  snapshot.stock[{1}].seats = {seat_status::confirmed, seat_status::held};
  auto hold = make_routed_id<hold_id>({}, group::number, {}, {1});
  snapshot.records.open_holds[hold] = {group::seats(1, {1})};
  snapshot.records.take(
      {}, items_held{.hold = hold, .user = "ann", .parts = {{{1}, false, {{0}, {1}}}}, .takes_over = true});
  reconciliation::repair_stock stock{snapshot};
  std::vector both{group::seats(1, {0, 1})};
  stock.end_paid_hold({hold.bytes}, both);
  CHECK_FALSE(stock.claim(both));
  stock.release({group::seats(1, {0})});
  CHECK(stock.claim(both));
}

TEST_CASE("freeze: a refund of value that has moved to another booking is a mismatch", "[reconciliation]") {
  bookings::booking old{};
  old.last.state = reservation_state::cancelled;
  old.last.amount = 5'000;
  old.refunds.emplace_back().moved = 5'000;
  reconciliation::provider_payment payment;
  payment.state = payment_state::refunded;
  CHECK(reconciliation::differences(old, payment).at(0).kind == "PROVIDER_REFUND");
  old.refunds.emplace_back().moved = -5'000;
  CHECK(reconciliation::differences(old, payment).empty());
}

TEST_CASE_METHOD(restored_world, "freeze: naming the returned seat releases a booking", "[reconciliation]") {
  auto dan = lose_half_returned();
  restore({.is_brief = true});
  pass(1min);
  CHECK(listed() == ids{id_of("LOST_SALE", dan)});
  CHECK(listed(true) == ids{id_of("PROVIDER_REFUND", dan)});
  CHECK(found().frozen == std::vector{dan});
  return_without_money(dan, 1);
  CHECK(listed().empty());
  CHECK(found() == mismatches{});
  CHECK(cluster.charges.empty());
}

TEST_CASE_METHOD(restored_world, "freeze: a partly refunded sale gets the seats that were not sold again",
                 "[reconciliation]") {
  auto dan = lose_half_returned();
  auto eve = lose(1);
  restore({.is_brief = GENERATE(false, true)});
  pass(5s);
  CHECK(listed(true) == ids{id_of("PROVIDER_REFUND", dan)});
  CHECK(has_only(dan, 0));
  CHECK(has_only(eve, 1));
  CHECK(found().stopped.empty());
  CHECK(found().frozen == std::vector{dan});
  CHECK(cluster.charges.empty());
}

TEST_CASE_METHOD(restored_world, "freeze: a seat that the backup gives to another buyer does not count as returned",
                 "[reconciliation]") {
  buy("ann", 1);
  auto dan = lose_half_returned();
  restore();
  CHECK(listed(true) == ids{id_of("LOST_SALE", dan), "restored"});
}

TEST_CASE_METHOD(restored_world, "freeze: a full area takes places from a sale only as far as they were refunded",
                 "[reconciliation]") {
  sale_snapshot full;
  full.placed = cluster.the_event().head().placement.placed;
  full.stock[{3}].available = 1;
  repair_stock stock{full};
  std::vector three{group::places(3, 3)};
  CHECK(stock.without_resold(three, 300, 200) == std::vector{group::places(3, 1)});
  CHECK(stock.without_resold(three, 300, 199) == three);
}

TEST_CASE_METHOD(restored_world, "freeze: a refunded booking is cancelled unasked only if its seat was sold again",
                 "[reconciliation]") {
  auto resold = buy("ann", 0);
  auto unsold = buy("bob", 1);
  for (const auto& id : {resold, unsold}) {
    change(id).state = payment_state::refunded;
    change(id).report.refunded = 5'000;
  }
  auto eve = lose(0);
  restore({.is_brief = true});
  pass(10s);
  CHECK(has_only(eve, 0));
  CHECK(found().stopped.empty());
  CHECK(listed() == ids{id_of("NOT_PAID", unsold)});
}

TEST_CASE("freeze: released places count as sold again once the free ones are gone", "[reconciliation]") {
  sale_snapshot sale;
  sale.placed = std::make_shared<placed_event>(sale_world{}.placed());
  sale.stock[{3}].available = 2;
  repair_stock stock{sale};
  std::vector one{group::places(3, 1)};
  stock.release(one);
  for (bool is_resold : {false, false, true}) {
    REQUIRE(stock.claim(one));
    CHECK(stock.is_resold(one) == is_resold);
  }
}

TEST_CASE("freeze: too many frozen bookings freeze all", "[reconciliation]") {
  auto sale = std::make_shared<sale_snapshot>();
  sale->placed = std::make_shared<placed_event>();
  comparison c;
  c.sale = sale;
  for (std::size_t i = 0; i <= mismatches::frozen_max; ++i)
    c.frozen.insert(reservation_id{{1, static_cast<std::uint8_t>(i >> 8), static_cast<std::uint8_t>(i)}});
  sale->found = summary_of(c);
  CHECK(sale->found.frozen.empty());
  CHECK(sale->found.freezes({}));
  c.frozen.erase(c.frozen.begin());
  CHECK_FALSE(summary_of(c).freezes({}));
}

} // namespace freeze_test
