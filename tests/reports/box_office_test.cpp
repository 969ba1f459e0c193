// Bookings by an operator, alone and together with the other features of a sale.
#include "reports/box_office_group.hpp"
#include "services/audit/verify/limit_recount.hpp"
#include "services/audit/verify/payment_entry.hpp"
#include "services/audit/verify/rule_recount.hpp"
#include "services/reconciliation/payment_rules.hpp"

namespace box_office_test {

using namespace sluice;
using namespace sluice::test;
using namespace std::chrono_literals;

namespace {

struct theatre : box_office_group {
  theatre() { apply(); }

  seat_status status_of(std::uint32_t block_number, seat_index seat) {
    return block(block_number).state().seats.at(seat).status;
  }
};

} // namespace

TEST_CASE("box office: a guest without a queue entry gets seats, places and tickets in one entry", "[box_office]") {
  theatre g;
  auto c = g.order({theatre::typed(group::seats(1, {0, 1}), {"", "child"}), group::places(theatre::floor, 1)});
  c.contact = {"ann@example.org", false, "Ann"};
  c.order_id = "receipt 7";
  auto made = g.sells("guest", c);
  CHECK(made.state == reservation_state::confirmed);
  CHECK(made.amount == 11'500);
  CHECK(made.box_office == c.sale);
  CHECK(made.order_id == "receipt 7");
  CHECK(g.charges.empty());
  CHECK(g.status_of(1, 1) == seat_status::confirmed);
  CHECK(g.head().sales.sold == 3);
  CHECK(g.head().sales.revenue == 11'500);
  CHECK(g.head().sales.purchased == 0); // admission by stock learns nothing from it
  CHECK(g.taken("child") == 1);
  CHECK(g.the_event().room().book().last() == ticket_number{});
  CHECK(std::get<owner_reply>(g.the_event().ask(g.now, ask_owner{c.reservation})).user == "guest");
  CHECK(std::get<owners_reply>(g.the_event().ask(g.now, ask_entry_owners{c.reservation.queue_entry()})).users ==
        std::vector<std::string>{"guest"});
  CHECK(g.get<scan_reply>(g.session_of("guest"), check_in_ticket{c.reservation, {{1}, 1}, "scan", "door"}).why ==
        errc::ok);

  auto entry = audit::payment_entry_of(g.all<reservation_moved>().at(0));
  REQUIRE(entry);
  CHECK(entry->by == "desk");
  CHECK(entry->detail == "3 seats or places, 115.00 EUR, cash");
  CHECK_FALSE(reconciliation::has_listed_payment({g.all<reservation_moved>().at(0)}));

  g.get<done>(g.session_of("guest"), send_tickets{c.reservation, buyer_contact{"new@example.org"}, "again", "desk"});
  CHECK(g.all<contact_noted>().back().name == "Ann");
  g.pass(2min);
  g.pulse_all();
  CHECK(g.status_of(1, 1) == seat_status::confirmed);
}

TEST_CASE("box office: it sells while the public cannot", "[box_office]") {
  theatre g;
  SECTION("before the opening") {
    g.file.sale_opens_at = g.now.wall + 1h;
    g.apply();
  }
  SECTION("after the close") {
    g.get<done>(g.queue, theatre::control(event_action::close));
  }
  SECTION("with external checkout") {
    g.file.payment = external_payment;
    g.apply();
  }
  auto c = g.order({group::places(theatre::floor, 1)});
  c.best = best_wish{2, "rear"};
  CHECK(g.sells("guest", c).amount == 9'000);
  CHECK(g.longest_entry <= removal_steps);
}

TEST_CASE("box office: a refusal leaves nothing behind", "[box_office]") {
  theatre g;
  g.enter("ann");
  g.holds("ann", {group::seats(2, {0})});
  auto c = g.order(
      {theatre::typed(group::seats(1, {0}), {"child"}), group::seats(2, {0}), group::places(theatre::floor, 1)});
  CHECK(g.refuses("guest", c) == errc::seat_not_available);
  CHECK(g.status_of(1, 0) == seat_status::available);
  CHECK(g.the_area(theatre::floor).counts().held == 0);
  CHECK(g.taken("child") == 0);
  CHECK(g.head().owners.restored.empty());
  CHECK(g.of("guest").state().empty());

  c.parts.erase(c.parts.begin() + 1);
  c.amount = 6'000;
  CHECK(g.refuses("guest", c) == errc::amount_mismatch);
  c.amount = 6'500;
  CHECK(g.sells("guest", c).amount == 6'500);
}

TEST_CASE("box office: a key books once in the whole event", "[box_office]") {
  theatre g;
  auto c = g.order({group::places(theatre::floor, 1)});
  auto again = c;
  again.hold = g.fresh_id<hold_id>();
  SECTION("in later entries") {
    auto made = g.sells("guest", c);
    again.sale.by = "another key";
    CHECK(g.sells("guest", again) == made);
    CHECK(g.refuses("other", again) == errc::idempotency_key_reused);
    again.contact.name = "Bob";
    CHECK(g.refuses("guest", again) == errc::idempotency_key_reused);
  }
  SECTION("in one entry") {
    auto third = c;
    third.hold = g.fresh_id<hold_id>();
    auto answers =
        g.run_entry({{g.session_of("guest"), c}, {g.session_of("guest"), again}, {g.session_of("other"), third}});
    CHECK(std::holds_alternative<reservation_reply>(answers[0].value()));
    CHECK(std::get<refusal>(answers[1].value()).why == errc::idempotency_key_in_use);
    CHECK(std::get<refusal>(answers[2].value()).why == errc::idempotency_key_reused);
  }
  CHECK(g.head().sales.sold == 1);
}

TEST_CASE("box office: the operator chooses whether the rules per buyer apply", "[box_office]") {
  theatre g;
  g.area_at(theatre::art).limit_per_user = 1;
  g.apply();
  g.buys("ann", {group::seats(2, {0, 1, 2})});
  auto member = theatre::typed(group::seats(1, {0}), {"member"});
  CHECK(g.refuses("ann", g.order({group::seats(2, {3, 4})})) == errc::limit_per_user);
  CHECK(g.refuses("bob", g.order({group::places(theatre::art, 2)})) == errc::limit_per_user);
  CHECK(g.refuses("bob", g.order({member})) == errc::not_eligible);

  auto made = g.sells(
      "ann", g.order({member, group::places(theatre::floor, 1), group::places(theatre::art, 2)}, tender::cash, true));
  CHECK(made.amount == 3'000 + 5'000 + 2 * 2'000); // the default type is still one that is open to her
  auto children = theatre::typed(group::places(theatre::floor, 4), std::vector<std::string>(4, "child"));
  CHECK(g.refuses("bob", g.order({children}, tender::cash, true)) == errc::ticket_type_sold_out);
  g.get<reservation_reply>(g.session_of("ann"), g.operator_swap(made.reservation, {group::seats(1, {0})},
                                                                {theatre::typed(group::seats(1, {5}), {"member"})}));
  g.enter("ann");
  CHECK(g.is_refused("ann", {group::seats(2, {9})}).why == errc::limit_per_user);

  audit::limit_recount limits;
  audit::rule_recount rules;
  for (const auto& f : g.facts) {
    limits.take(f);
    rules.take(std::holds_alternative<rules_defined>(f) ? 1 : 2, f);
  }
  rules.end_entry();
  CHECK(limits.seats_over_limit(4) == 0);
  CHECK(rules.breaches() == 0);
}

TEST_CASE("box office: a seat that is kept off sale needs consent, and goes back off sale", "[box_office]") {
  theatre g;
  g.file.categories[0].waiting_list = GENERATE(false, true);
  g.apply();
  g.get<event_reply>(g.queue, set_off_sale{true, {"A-1"}, {}, "root"});
  auto c = g.order({group::seats(1, {0, 1})}, tender::complimentary);
  CHECK(g.refuses("guest", c) == errc::seat_not_available);
  c.takes_off_sale = true;
  CHECK(g.sells("guest", c).amount == 0);
  auto second = g.order({group::seats(1, {0})});
  second.takes_off_sale = true;
  CHECK(g.refuses("other", second) == errc::seat_not_available);
  g.refund("guest", c.reservation, {});
  CHECK(g.status_of(1, 0) == seat_status::blocked);
  CHECK(g.status_of(1, 1) == seat_status::available);

  g.file.sections[0].blocks[0].rows[0].seats.pop_back();
  g.apply();
  second.parts = {group::seats(1, {9})};
  CHECK(g.refuses("other", second) == errc::seat_not_available);
}

TEST_CASE("box office: it does not pass a waiting list", "[box_office]") {
  theatre g;
  auto id = g.sells("guest", g.order({theatre::one(theatre::maths)})).reservation;
  auto entry = g.lists("ann", {"maths"});
  g.refund("guest", id, {});
  CHECK(g.refuses("other", g.order({theatre::one(theatre::maths)}, tender::cash, true)) != errc::ok);
  g.settles();
  CHECK(g.state(entry) == waiting_state::offered);
}

TEST_CASE("box office: only an operator changes the booking, and no provider is called", "[box_office]") {
  theatre g;
  auto id = g.sells("ann", g.order({group::seats(1, {0, 1, 2})}, tender::terminal)).reservation;
  auto ann = g.session_of("ann");
  CHECK(g.refused(ann, cancel_reservation{id}) == errc::cancellation_closed);
  CHECK(g.refused(ann, g.giving_back(id, {group::seats(1, {0})})) == errc::cancellation_closed);
  CHECK(g.refused(ann, g.swap(id, {group::seats(1, {0})}, {group::seats(1, {5})})) == errc::cancellation_closed);

  auto exchanged = g.get<reservation_reply>(ann, g.operator_swap(id, {group::seats(1, {0})}, {group::seats(2, {0})}));
  CHECK(exchanged.refunds.at(0).amount == 3'000);
  CHECK(exchanged.refunds.at(0).state == refund_state::succeeded);
  CHECK(g.refund("ann", id, {group::seats(1, {1})}).state == reservation_state::confirmed);
  CHECK(g.refund("ann", id, {}).state == reservation_state::refunded);
  CHECK(g.charges.empty());
  CHECK(g.head().sales.sold == 0);
  CHECK(g.head().sales.revenue == 0);
}

TEST_CASE("box office: a complimentary ticket stays free in a better category", "[box_office]") {
  theatre g;
  auto id = g.sells("guest", g.order({group::seats(2, {0})}, tender::complimentary)).reservation;
  auto moved = g.get<reservation_reply>(g.session_of("guest"),
                                        g.operator_swap(id, {group::seats(2, {0})}, {group::seats(1, {0})}));
  CHECK(price_of(moved.parts) == 0);
  CHECK(moved.refunds.empty());
}

TEST_CASE("box office: guests are reached by cancellations and by a new date", "[box_office]") {
  theatre g;
  g.file.notices = notice_languages::english;
  g.apply();
  auto first = g.sells("guest", g.order({group::seats(1, {0})})).reservation;
  auto second = g.sells("guest", g.order({theatre::one(theatre::art)})).reservation;
  g.file.starts_at += 24h;
  g.apply();
  g.settles();
  CHECK(g.all<user_rescheduled>().size() == 1);

  g.get<done>(g.queue, cancel_area{"art", "ill", "root"});
  g.settles();
  CHECK(g.booking("guest", second).state == reservation_state::cancelled);
  CHECK(g.refuses("other", g.order({theatre::one(theatre::art)}, tender::cash, true)) == errc::event_closed);

  auto late = g.order({group::seats(1, {1})});
  g.run_entry({{g.session_of("late"), late}, {g.queue, cancel_event{"storm", "root"}}});
  g.settles();
  CHECK(g.booking("guest", first).state == reservation_state::cancelled);
  CHECK(g.head().sales.sold == 0);
  CHECK(g.charges.empty());
  CHECK(g.refuses("other", g.order({group::seats(1, {2})})) == errc::event_closed);
}

TEST_CASE("box office: the guest's own visit goes on", "[box_office]") {
  theatre g;
  g.file.keep_active_after_booking = false;
  g.apply();
  g.enter("ann");
  g.sells("ann", g.order({group::seats(1, {0})}));
  CHECK(g.holds("ann", {group::seats(1, {1})}).amount == 5'000);
}

TEST_CASE("box office: a stopped sale takes only bookings that a restore has lost", "[box_office]") {
  theatre g;
  g.get<done>(g.queue, note_mismatches{{1, "seats may have been sold", {{1}}}});
  auto c = g.order({group::seats(1, {0})});
  CHECK(g.refuses("guest", c) == errc::sale_stopped);
  c.is_after_restore = true;
  CHECK(g.sells("guest", c).state == reservation_state::confirmed);
}

TEST_CASE("box office: a buyer cannot use its payment method", "[box_office]") {
  theatre g;
  g.enter("ann");
  auto h = g.holds("ann", {group::seats(1, {0})});
  CHECK(g.refused(g.session_of("ann"), pay_hold{{"pay", {1, 1}},
                                                g.visits.at("ann").id,
                                                h.hold,
                                                g.fresh_id<reservation_id>(),
                                                payment_method::box_office,
                                                {}}) == errc::method_not_accepted);
}

} // namespace box_office_test
