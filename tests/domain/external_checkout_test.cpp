// The shop's own checkout.
#include "support/paid_sale.hpp"

namespace external_checkout_test {

using namespace sluice;
using namespace sluice::domain;
using namespace std::chrono_literals;
using test::group;
using test::paid_sale;

namespace {

const auto the_hold = group::hold_named(1);

book_external order(const std::string& id, std::uint8_t reservation) {
  return {the_hold, group::reservation_named(reservation), id, paid_sale::price};
}

begin_external_checkout checkout(std::uint8_t reservation, milliseconds window = paid_sale::window) {
  return {the_hold, group::reservation_named(reservation), window};
}

} // namespace

TEST_CASE("scenario 22: a repeated book gives the same reservation, and another order is refused",
          "[domain][external]") {
  paid_sale g{"external"};
  if (GENERATE(true, false)) {
    auto pinned = g.get<reservation_reply>(g.alice, checkout(1));
    CHECK(pinned.pay_before == g.now.wall + paid_sale::window);
    CHECK(g.get<reservation_reply>(g.alice, checkout(7)) == pinned);
    CHECK(g.head().payments.checkouts_open == 1);
    g.wait(500s); // beyond the hold's own end
  }
  auto booked = g.get<reservation_reply>(g.alice, order("A", 1));
  CHECK(booked.state == reservation_state::confirmed);
  CHECK(booked.order_id == "A");
  CHECK(g.get<reservation_reply>(g.alice, order("A", 2)) == booked);
  CHECK(g.refused(g.alice, order("B", 3)) == errc::order_conflict);
  CHECK(g.refused(g.alice, release_external{the_hold}) == errc::order_conflict);
  CHECK(g.times(reservation_state::confirmed) == 1);
  CHECK(g.block(1).counts().confirmed == 4);
  CHECK(g.head().sales.revenue == paid_sale::price);
  g.check_quiet();
}

TEST_CASE("scenario 22: a book that comes too late books nothing", "[domain][external]") {
  paid_sale g{"external"};
  if (GENERATE(true, false))
    g.get<reservation_reply>(g.alice, checkout(1, 400s));
  g.wait(400s);
  CHECK(g.refused(g.alice, order("A", 2)) == errc::hold_lapsed);
  CHECK(g.block(1).counts().available == 10);
  CHECK(g.head().sales.sold == 0);
  g.check_quiet();
}

TEST_CASE("external: a late order does not undo the end of a hold by staff", "[domain][external]") {
  paid_sale g{"external"};
  g.now.level = clients_level;
  auto late = order("A", 1);
  late.late_items = wanted_of(g.of("alice").state().holds.at(the_hold).parts);
  g.get<done>(g.alice, release_hold{{}, the_hold, "staff"});
  CHECK(g.refused(g.alice, late) == errc::hold_unknown);
  CHECK(g.head().sales.sold == 0);
}

TEST_CASE("external: an order that was refused stays refused", "[domain][external]") {
  paid_sale g{"external"};
  g.now.level = keyed_order_level;
  auto first = order("A", 1);
  first.is_keyed = true;
  auto queue = entity_ref::of_event(g.number);
  g.run(queue, note_mismatches{{1, "stopped", {{1}}}});
  auto why = g.refused(g.alice, first);
  g.run(queue, note_mismatches{});
  first.reservation = group::reservation_named(2);
  CHECK(g.refused(g.alice, first) == why);
}

TEST_CASE("external: a hold with time left can be booked after its checkout has ended", "[domain][external]") {
  paid_sale g{"external"};
  CHECK(g.refused(g.alice, release_external{the_hold}) == errc::reservation_unknown);
  g.get<reservation_reply>(g.alice, checkout(1, 10s));
  if (GENERATE(true, false))
    g.wait(10s);
  else
    CHECK(g.get<reservation_reply>(g.alice, release_external{the_hold}).reason == "PAYMENT_ABANDONED");
  CHECK(g.get<reservation_reply>(g.alice, checkout(1, 10s)).state == reservation_state::failed); // a late copy
  g.check_quiet();
  CHECK(g.get<reservation_reply>(g.alice, order("A", 2)).state == reservation_state::confirmed);
}

TEST_CASE("external: the shop's commands in one entry run one after another", "[domain][external]") {
  paid_sale g{"external"};
  auto answers = g.run_together(g.alice, {checkout(1), checkout(2), order("A", 3), order("A", 4), order("B", 5)});
  for (std::size_t i = 0; i < 4; ++i)
    CHECK(std::get<reservation_reply>(answers[i].value()).reservation == g.first);
  CHECK(std::get<refusal>(answers[4].value()).why == errc::order_conflict);
  CHECK(g.head().sales.sold == 4);
  g.check_quiet();
}

TEST_CASE("external: no number of refused commands makes an entry longer", "[domain][external]") {
  paid_sale g{"stripe"};
  std::vector<test::any_message> commands;
  for (std::uint8_t n = 1; n <= 50; ++n)
    commands.emplace_back(order("A", n));
  for (const auto& answer : g.run_together(g.alice, commands))
    CHECK(std::holds_alternative<refusal>(answer.value()));
  CHECK(g.longest_entry <= 5);
  CHECK(g.has_hold());
}

TEST_CASE("external: a wrong amount, currency or order id changes nothing", "[domain][external]") {
  paid_sale g{"external"};
  if (GENERATE(true, false))
    g.get<reservation_reply>(g.alice, checkout(1));
  auto before = g.of("alice").state();
  CHECK(g.refused(g.alice, book_external{the_hold, g.first, "A", 1}) == errc::amount_mismatch);
  CHECK(g.refused(g.alice, book_external{the_hold, g.first, "A", paid_sale::price, "USD"}) == errc::amount_mismatch);
  for (const auto& id : {std::string{}, std::string{"a\nb"}, std::string(order_id_max + 1, 'x')})
    CHECK(g.refused(g.alice, order(id, 1)) == errc::bad_value);
  CHECK(g.of("alice").state() == before);
}

TEST_CASE("external: buyers can neither pay nor cancel, not even for free seats", "[domain][external]") {
  paid_sale g{"external"};
  g.show.categories[1].price = 0;
  g.define(g.show);
  g.hold("alice", g.alice_visit, 2, {group::places(3, 1)});
  for (auto method : {payment_method::card, payment_method::external})
    CHECK(std::get<refusal>(*g.pay("alice", g.alice_visit, 1, 1, method)).why == errc::method_not_accepted);
  CHECK(std::get<refusal>(*g.pay("alice", g.alice_visit, 2, 2, payment_method::free)).why == errc::method_not_accepted);
  g.get<reservation_reply>(g.alice, book_external{group::hold_named(2), group::reservation_named(2), "free", 0});
  g.get<reservation_reply>(g.alice, checkout(1));
  CHECK(g.refused(g.alice, abandon_payment{g.first}) == errc::method_not_accepted);
  g.get<reservation_reply>(g.alice, order("A", 1));
  CHECK(g.refused(g.alice, cancel_reservation{g.first}) == errc::cancellation_closed);
  CHECK(g.head().sales.sold == 5);
}

TEST_CASE("external: the shop's refunds are recorded, and no provider is called", "[domain][external]") {
  paid_sale g{"external"};
  g.get<reservation_reply>(g.alice, order("A", 1));
  auto part = g.get<reservation_reply>(
      g.alice, refund_reservation{
                   .reservation = g.first, .key = "1", .parts = {group::seats(1, {0})}, .source = refund_source::shop});
  CHECK(part.refunds.at(0).state == refund_state::succeeded);
  auto source = GENERATE(refund_source::shop, refund_source::admin);
  auto rest =
      g.get<reservation_reply>(g.alice, refund_reservation{.reservation = g.first, .key = "2", .source = source});
  CHECK(rest.state == (source == refund_source::shop ? reservation_state::refunded : reservation_state::cancelled));
  CHECK(g.block(1).counts().available == 10);
  CHECK(g.head().sales.revenue == 0);
  g.check_quiet();
}

} // namespace external_checkout_test
