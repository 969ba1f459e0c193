#include "domain/session/buyer_fixture.hpp"
#include "domain/session/tickets/contact_store.hpp"

#include <catch2/catch.hpp>

namespace reservations_test {

using namespace sluice;
using namespace sluice::domain;
using namespace std::chrono_literals;
using test::buyer_fixture;

TEST_CASE_METHOD(buyer_fixture, "reservation_table: a hold belongs to its reservation that has not failed",
                 "[domain][session]") {
  add_reservation(1, 1, reservation_state::failed);
  CHECK_FALSE(buyer.is_in_use(hold_no(1)));
  add_reservation(2, 1, reservation_state::paying);
  REQUIRE(buyer.is_in_use(hold_no(1)));
  CHECK(*reservations.of_hold(hold_no(1)) == reservation_no(2));
  CHECK(buyer.unknown_hold(hold_no(1)).why == errc::payment_running);
}

TEST_CASE_METHOD(buyer_fixture, "reservation_table: refuses a command for an unknown reservation",
                 "[domain][session]") {
  CHECK_FALSE(reservations.open_or_refuse(ctx, reservation_no(1)));
  REQUIRE(out.size() == 1);
  CHECK(test::refusal_code(std::get<answer>(out[0]).body) == errc::reservation_unknown);
}

TEST_CASE_METHOD(buyer_fixture, "reservation_handle: the event counts a payment while it is stuck",
                 "[domain][session]") {
  auto r = add_reservation(1, 1, reservation_state::paying);
  r->contact.email = "ann@example.com";
  r.move_to(reservation_state::stuck);
  r.move_to(reservation_state::failed);
  auto changes = told<event_message, charges_changed>();
  REQUIRE(changes.size() == 2);
  CHECK(changes[0].stuck == 1);
  CHECK(changes[1].stuck == -1);
  CHECK(r->contact.email.empty());
}

TEST_CASE_METHOD(buyer_fixture, "contact_store: falls back to the address of the latest booking", "[domain][session]") {
  contact_store contact;
  add_reservation(2, 2, reservation_state::confirmed)->contact.email = "old@example.com";
  next_entry(1s);
  add_reservation(1, 1, reservation_state::confirmed)->contact.email = "new@example.com";
  CHECK(contact.ask({}, reservations).contact.email == "new@example.com");
  contact.on(ctx, {{"offers@example.com"}});
  CHECK(contact.ask({}, reservations).contact.email == "offers@example.com");
  CHECK(contact.ask({reservation_no(2)}, reservations).contact.email == "old@example.com");
}

} // namespace reservations_test
