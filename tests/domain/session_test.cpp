#include "support/group.hpp"

namespace session_test {

using namespace sluice;
using namespace sluice::domain;
using namespace std::chrono_literals;
using test::group;

namespace {

const auto alice = entity_ref::of_session(group::number, "alice");

} // namespace

TEST_CASE("session: a hold spans blocks, with the price of the moment", "[domain][session]") {
  group g;
  g.define(group::two_blocks_and_a_floor());
  auto id = g.admit("alice");
  auto held = std::get<hold_reply>(*g.hold("alice", id, 1, {group::seats(2, {0}), group::seats(1, {3, 4})}));
  CHECK(held.amount == 10'000);
  CHECK(held.expires_in_ms == 300'000);
  REQUIRE(held.parts.size() == 2);
  CHECK(held.parts[0].block.value == 1); // in the order of the plan
  CHECK(g.block(1).counts().held == 2);
  CHECK(g.block(2).counts().held == 1);
}

TEST_CASE("session: when one block refuses, the others are released in the same entry", "[domain][session]") {
  group g;
  g.define(group::two_blocks_and_a_floor());
  auto bob = g.admit("bob");
  g.hold("bob", bob, 1, {group::seats(2, {5})});
  auto id = g.admit("alice");
  auto r =
      std::get<refusal>(*g.hold("alice", id, 2, {group::seats(1, {0}), group::seats(2, {5}), group::places(3, 4)}));
  CHECK(r.why == errc::seat_not_available);
  CHECK(r.seats == std::vector<std::pair<block_number, seat_index>>{{{2}, 5}});
  CHECK(g.block(1).counts().held == 0);
  CHECK(g.the_area(3).counts().held == 0);
}

TEST_CASE("session: without a visit no hold", "[domain][session]") {
  group g;
  g.define(group::two_blocks_and_a_floor());
  admission_id forged;
  CHECK(std::get<refusal>(*g.hold("alice", forged, 1, {group::seats(1, {0})})).why == errc::not_admitted);
  auto id = g.admit("alice");
  CHECK(std::get<refusal>(*g.hold("alice", forged, 1, {group::seats(1, {0})})).why == errc::not_admitted);
  g.pass(600s);
  CHECK(std::get<refusal>(*g.hold("alice", id, 1, {group::seats(1, {0})})).why == errc::not_admitted);
}

TEST_CASE("session: no user gets more than the limit, over all holds", "[domain][session]") {
  group g;
  auto d = group::two_blocks_and_a_floor();
  d.limit_per_user = 4;
  g.define(d);
  auto id = g.admit("alice");
  g.hold("alice", id, 1, {group::seats(1, {0, 1, 2})});
  CHECK(std::get<refusal>(*g.hold("alice", id, 2, {group::places(3, 2)})).why == errc::limit_per_user);
  CHECK(std::holds_alternative<hold_reply>(*g.hold("alice", id, 3, {group::places(3, 1)})));
}

TEST_CASE("session: the same key gives the same hold, another request with it none", "[domain][session]") {
  group g;
  g.define(group::two_blocks_and_a_floor());
  auto id = g.admit("alice");
  auto first = g.hold("alice", id, 1, {group::seats(1, {0})});
  g.pass(10s);
  auto again = g.run(alice, request_hold{{"hold-1", {1, 1}}, id, group::hold_named(9), {group::seats(1, {0})}});
  CHECK(*again == *first);
  CHECK(g.block(1).counts().held == 1);
  CHECK(g.refused(alice, request_hold{{"hold-1", {7, 7}}, id, group::hold_named(9), {group::seats(1, {1})}}) ==
        errc::idempotency_key_reused);
  g.pass(24h);
  // A day later the key is free again: what it stood for is long over.
  CHECK(g.refused(alice, request_hold{{"hold-1", {7, 7}}, id, group::hold_named(9), {group::seats(1, {1})}}) ==
        errc::not_admitted);
}

TEST_CASE("session: a repeat is known by any secret its fingerprint was made with", "[domain][session]") {
  group g;
  g.define(group::two_blocks_and_a_floor());
  auto id = g.admit("alice");
  auto ask = [&](std::vector<idempotency> forms) { return g.of("alice").ask(g.now, ask_repeat{std::move(forms)}); };
  auto is_refused = [](const reply& r) { return std::get<refusal>(r).why == errc::idempotency_key_reused; };
  CHECK(is_refused(ask({{"key", {1, 1}, 0}})));
  auto first = g.run(alice, request_hold{{"key", {1, 1}}, id, group::hold_named(1), {group::seats(1, {0})}});
  CHECK(g.refused(alice, request_hold{{"key", {1, 1}, 7}, id, group::hold_named(2), {group::seats(1, {0})}}) ==
        errc::idempotency_key_reused);
  CHECK(ask({{"key", {5, 5}, 7}, {"key", {1, 1}, 0}}) == *first);
  CHECK(is_refused(ask({{"key", {1, 1}, 7}, {"key", {5, 5}, 0}})));
  CHECK(ask({{"key", {5, 5}, 7}}) == *first); // nobody has that secret any more: the key has to do
}

TEST_CASE("session: what cannot be done is refused with its own reason", "[domain][session]") {
  group g;
  auto d = group::two_blocks_and_a_floor();
  d.limit_per_user = 50;
  g.define(d);
  auto id = g.admit("alice");
  auto why = [](const std::optional<reply>& r) {
    REQUIRE(r);
    REQUIRE(std::holds_alternative<refusal>(*r));
    return std::get<refusal>(*r);
  };
  CHECK(why(g.hold("alice", id, 1, {})) == refusal{errc::bad_value, "a hold needs seats or places", {}});
  auto both = group::seats(1, {0});
  both.quantity = 1;
  for (const auto& parts :
       {std::vector{group::seats(1, {0, 0})}, std::vector{group::seats(1, {0}), group::seats(1, {1})},
        std::vector{group::places(3, 0)}, std::vector{group::seats(1, {})}, std::vector{both}})
    CHECK(why(g.hold("alice", id, 1, parts)) ==
          refusal{errc::bad_value, "a hold names a seat or block twice, or nothing", {}});
  CHECK(why(g.hold("alice", id, 1, {group::seats(1, {9, 10})})).why == errc::seat_unknown);
  CHECK(g.block(1).counts().available == 10);

  g.hold("alice", id, 1, {group::seats(1, {0})});
  g.hold("alice", id, 2, {group::seats(1, {1})});
  CHECK(why(g.hold("alice", id, 1, {group::seats(1, {2})}, "another key")).why == errc::bad_value);
  CHECK(g.refused(alice, extend_hold{id, group::hold_named(9), "x"}) == errc::hold_unknown);
  CHECK(g.refused(alice, extend_hold{{}, group::hold_named(1), "x"}) == errc::not_admitted);
  CHECK(g.refused(alice, release_hold{{}, group::hold_named(1)}) == errc::not_admitted);
  CHECK(g.refused(alice, cancel_reservation{group::reservation_named(1)}) == errc::reservation_unknown);
  CHECK(g.of("alice").ask(g.now, ask_reservation{group::reservation_named(1)}) ==
        reply{refusal{errc::reservation_unknown, {}, {}}});

  // In one entry with the payment: its blocks have not answered yet.
  pay_hold pay{{"pay", {1, 1}}, id, group::hold_named(1), group::reservation_named(1), payment_method::card, "4242"};
  auto again = pay;
  again.once.request = {2, 2};
  auto other = pay;
  other.once.key = "another";
  other.reservation = group::reservation_named(2);
  auto answers = g.run_together(alice, {pay, again, other, release_hold{id, group::hold_named(1)}});
  CHECK(std::holds_alternative<reservation_reply>(*answers[0]));
  CHECK(why(answers[1]).why == errc::idempotency_key_in_use);
  CHECK(why(answers[2]).why == errc::payment_running);
  CHECK(why(answers[3]).why == errc::payment_running);
  CHECK(why(g.pay("alice", id, 2, 1)) == refusal{errc::bad_value, "the reservation id was used before", {}});
}

TEST_CASE("session: what one visit can pile up is bounded, and so is what is remembered of it", "[domain][session]") {
  group g;
  auto d = group::two_blocks_and_a_floor();
  d.limit_per_user = 50;
  d.hold_ttl_seconds = 60;
  g.define(d);
  auto id = g.admit("alice");
  auto named = [](unsigned n) {
    auto hold = group::hold_named(static_cast<std::uint8_t>(n));
    hold.bytes[18] = static_cast<std::uint8_t>(n >> 8);
    return hold;
  };
  auto hold = [&](unsigned n) {
    return *g.run(alice, request_hold{{"key " + std::to_string(n), {n, 1}}, id, named(n), {group::places(3, 1)}});
  };
  auto release = [&](unsigned n) { return *g.run(alice, release_hold{id, named(n)}); };
  auto fate = [&](unsigned n) { return std::get<refusal>(g.of("alice").ask(g.now, ask_hold{named(n)})).why; };

  SECTION("20 holds at once") {
    for (unsigned n = 1; n <= 20; ++n)
      REQUIRE(std::holds_alternative<hold_reply>(hold(n)));
    CHECK(hold(21) == reply{refusal{errc::limit_per_user, "at most 20 holds at once", {}}});
    release(7);
    CHECK(std::holds_alternative<hold_reply>(hold(21)));
  }
  SECTION("500 keys a day") {
    auto first = hold(1);
    release(1);
    for (unsigned n = 2; n <= 500; ++n) {
      REQUIRE(std::holds_alternative<hold_reply>(hold(n)));
      release(n);
    }
    const reply too_many = refusal{errc::rate_limited, "too many idempotency keys within 24 hours", {}};
    CHECK(hold(501) == too_many);
    CHECK(hold(1) == first);
    g.pass(24h - 1ms);
    CHECK(hold(501) == too_many);
    g.pass(1ms);
    CHECK(std::get<refusal>(hold(501)).why == errc::not_admitted); // the visit is over, too
  }
  SECTION("the last 16 that lapsed") {
    for (unsigned n = 1; n <= 16; ++n)
      hold(n);
    g.pass(60s);
    g.pulse_all();
    CHECK(fate(1) == errc::hold_lapsed);
    hold(17);
    g.pass(60s);
    g.pulse_all();
    CHECK(fate(1) == errc::hold_unknown);
    CHECK(fate(2) == errc::hold_lapsed);
    CHECK(fate(17) == errc::hold_lapsed);
  }
  SECTION("the last 40 that were released") {
    for (unsigned n = 1; n <= 40; ++n) {
      hold(n);
      CHECK(release(n) == reply{done{}});
    }
    CHECK(release(1) == reply{done{}}); // told again
    hold(41);
    release(41);
    CHECK(release(1) == reply{refusal{errc::hold_unknown, {}, {}}});
    CHECK(release(2) == reply{done{}});
  }
}

TEST_CASE("session: a hold lapses as a whole", "[domain][session]") {
  group g;
  g.define(group::two_blocks_and_a_floor());
  auto id = g.admit("alice");
  g.hold("alice", id, 1, {group::seats(1, {0}), group::seats(2, {0})});
  g.pass(300s);
  g.pulse_all();
  CHECK(g.block(1).counts().held == 0);
  CHECK(g.block(2).counts().held == 0);
  CHECK(std::get<refusal>(*g.pay("alice", id, 1, 1)).why == errc::hold_lapsed);
}

TEST_CASE("session: at its deadline a hold is gone, before any pulse", "[domain][session]") {
  // Found by sluice-sim: the session granted an extension in the entry in which its block let the seat go.
  group g;
  g.define(group::two_blocks_and_a_floor());
  auto id = g.admit("alice");
  g.hold("alice", id, 1, {group::seats(1, {0})});
  SECTION("one millisecond early it can be extended") {
    g.pass(300s - 1ms);
    CHECK(g.get<hold_reply>(alice, extend_hold{id, group::hold_named(1), "x1"}).expires_in_ms > 0);
    CHECK(g.block(1).counts().held == 1);
  }
  SECTION("at the deadline it cannot") {
    g.pass(300s);
    CHECK(g.refused(alice, extend_hold{id, group::hold_named(1), "x1"}) == errc::hold_lapsed);
    CHECK(g.block(1).counts().held == 0);
  }
  SECTION("nor does it count for the limit any more") {
    g.pass(300s);
    g.hold("alice", id, 2, {group::seats(1, {0})});
    CHECK(g.block(1).counts().held == 1);
  }
}

TEST_CASE("session: a hold promises no more than the visit lasts", "[domain][session]") {
  group g;
  g.define(group::two_blocks_and_a_floor());
  auto id = g.admit("alice");
  g.pass(400s);
  auto held = std::get<hold_reply>(*g.hold("alice", id, 1, {group::seats(1, {0})}));
  CHECK(held.expires_in_ms == 200'000);
}

TEST_CASE("session: extending is bounded, and a repeat extends once", "[domain][session]") {
  group g;
  g.define(group::two_blocks_and_a_floor());
  auto id = g.admit("alice");
  g.hold("alice", id, 1, {group::seats(1, {0})});
  g.pass(100s);
  auto longer = g.get<hold_reply>(alice, extend_hold{id, group::hold_named(1), "r1"});
  CHECK(longer.expires_in_ms == 300'000);
  CHECK(g.get<hold_reply>(alice, extend_hold{id, group::hold_named(1), "r1"}) == longer);
  CHECK(g.refused(alice, extend_hold{id, group::hold_named(1), "r2"}) == errc::extension_limit);
  g.pass(299s);
  g.pulse_all();
  CHECK(g.block(1).counts().held == 1);
}

TEST_CASE("session: a repeated extension keeps its outcome without a valid visit", "[domain][session]") {
  group g;
  g.now.level = kept_turn_level;
  g.define(group::two_blocks_and_a_floor());
  auto id = g.admit("alice");
  g.hold("alice", id, 1, {group::seats(1, {0})});
  auto longer = g.get<hold_reply>(alice, extend_hold{id, group::hold_named(1), "r1"});
  decltype(id) ended{};
  CHECK(g.get<hold_reply>(alice, extend_hold{ended, group::hold_named(1), "r1"}) == longer);
  CHECK(g.refused(alice, extend_hold{ended, group::hold_named(1), "r2"}) == errc::not_admitted);
}

TEST_CASE("session: seats are confirmed before the money is captured, the reservation after", "[domain][session]") {
  group g;
  g.define(group::two_blocks_and_a_floor());
  auto id = g.admit("alice");
  g.hold("alice", id, 1, {group::seats(1, {0, 1})});
  CHECK(std::get<reservation_reply>(*g.pay("alice", id, 1, 1)).state == reservation_state::paying);
  REQUIRE(g.awaits(charge_step::authorise));
  g.settle("alice", charge_step::authorise, charge_outcome::done);
  CHECK(g.block(1).counts().confirmed == 2);
  CHECK(g.state_of("alice", 1) == reservation_state::paying);
  REQUIRE(g.awaits(charge_step::capture));
  g.settle("alice", charge_step::capture, charge_outcome::done);
  CHECK(g.state_of("alice", 1) == reservation_state::confirmed);
  CHECK(g.charges.empty());
  CHECK(g.the_event().head().sales.sold == 2);
  CHECK(g.the_event().head().sales.revenue == 10'000);
  CHECK(g.the_event().room().active() == 0); // the slot is free at once
}

TEST_CASE("session: who has booked leaves with the last hold, however that ends", "[domain][session]") {
  group g;
  auto d = group::two_blocks_and_a_floor();
  SECTION("unless the event lets them stay") {
    d.keep_active_after_booking = true;
  }
  SECTION("else") {}
  g.define(d);
  auto inside = [&] { return g.the_event().room().active(); };
  auto left = d.keep_active_after_booking ? 1u : 0u;
  auto book_with_another_hold = [&](const std::string& user, std::uint8_t n) {
    auto id = g.admit(user);
    g.hold(user, id, n, {group::seats(1, {n})});
    g.hold(user, id, n + 1, {group::places(3, 1)});
    g.pay(user, id, n, n);
    g.settle(user, charge_step::authorise, charge_outcome::done);
    g.settle(user, charge_step::capture, charge_outcome::done);
    CHECK(g.state_of(user, n) == reservation_state::confirmed);
    CHECK(inside() == 1); // there is something to pay for yet
    return id;
  };
  auto gone = [&](const std::string& user) {
    CHECK(inside() == left);
    auto ticket = g.the_event().room().book().find(user);
    if (left == 1)
      g.run(entity_ref::of_event(group::number), leave{user, ticket});
    CHECK(inside() == 0);
  };
  auto released = book_with_another_hold("alice", 1);
  g.get<done>(entity_ref::of_session(group::number, "alice"), release_hold{released, group::hold_named(2)});
  gone("alice");
  book_with_another_hold("bob", 3);
  g.pass(std::chrono::minutes{6});
  g.pulse_all();
  gone("bob");
  auto id = g.admit("carol");
  g.hold("carol", id, 5, {group::places(3, 1)});
  g.hold("carol", id, 6, {group::seats(1, {6})});
  g.pay("carol", id, 6, 6);
  CHECK(std::get<reservation_reply>(*g.pay("carol", id, 5, 5, payment_method::free)).state ==
        reservation_state::confirmed);
  CHECK(inside() == 1); // one payment runs
  g.settle("carol", charge_step::authorise, charge_outcome::refused);
  gone("carol");
}

TEST_CASE("session: a free hold needs no provider", "[domain][session]") {
  group g;
  g.define(group::two_blocks_and_a_floor());
  auto id = g.admit("alice");
  g.hold("alice", id, 1, {group::places(3, 2)});
  CHECK(std::get<refusal>(*g.pay("alice", id, 1, 1)).why == errc::method_not_accepted);
  CHECK(std::get<reservation_reply>(*g.pay("alice", id, 1, 2, payment_method::free)).state ==
        reservation_state::confirmed);
  CHECK(g.charges.empty());
  CHECK(g.the_area(3).counts().confirmed == 2);
}

TEST_CASE("session: declined, the seats are free again", "[domain][session]") {
  group g;
  g.define(group::two_blocks_and_a_floor());
  auto id = g.admit("alice");
  g.hold("alice", id, 1, {group::seats(1, {0})});
  g.pay("alice", id, 1, 1);
  g.settle("alice", charge_step::authorise, charge_outcome::refused, "CARD_DECLINED");
  CHECK(g.state_of("alice", 1) == reservation_state::failed);
  CHECK(g.block(1).counts().available == 10);
  CHECK(g.charges.empty());
  CHECK(g.the_event().room().active() == 1); // may try with another card
}

TEST_CASE("session: an authorisation nobody knows about is given up and voided", "[domain][session]") {
  group g;
  g.define(group::two_blocks_and_a_floor());
  auto id = g.admit("alice");
  g.hold("alice", id, 1, {group::seats(1, {0})});
  g.pay("alice", id, 1, 1);
  if (GENERATE(true, false)) {
    g.settle("alice", charge_step::authorise, charge_outcome::unknown); // the desk says so
  } else {
    g.pass(120s); // the payment window closed
    g.pulse_all();
  }
  CHECK(g.state_of("alice", 1) == reservation_state::failed);
  CHECK(g.block(1).counts().available == 10);
  REQUIRE(g.awaits(charge_step::cancel));
  auto id1 = group::reservation_named(1);
  SECTION("the authorisation turns up after all: too late") {
    g.run(alice, charge_settled{id1, charge_step::authorise, 1, charge_outcome::done, {}});
    CHECK(g.state_of("alice", 1) == reservation_state::failed);
    g.run(alice, charge_settled{id1, charge_step::cancel, 1, charge_outcome::done, {}}); // it may have looked before
    REQUIRE(g.awaits(charge_step::cancel));
    g.settle("alice", charge_step::cancel, charge_outcome::done);
  }
  SECTION("it turns up when there was nothing to void") { // found by simulation, seed 458
    g.settle("alice", charge_step::cancel, charge_outcome::done);
    CHECK(g.charges.empty());
    g.run(alice, charge_settled{id1, charge_step::authorise, 1, charge_outcome::done, {}});
    REQUIRE(g.awaits(charge_step::cancel));
    g.run(alice, charge_settled{id1, charge_step::cancel, 1, charge_outcome::done, {}}); // told again of the first
    REQUIRE(g.awaits(charge_step::cancel));
    g.settle("alice", charge_step::cancel, charge_outcome::done);
    CHECK(g.state_of("alice", 1) == reservation_state::failed);
  }
  SECTION("it never does") {
    g.settle("alice", charge_step::cancel, charge_outcome::done);
  }
  CHECK(g.charges.empty());
  CHECK(g.the_event().head().payments.charges_open == 0); // else the event could never be removed
  CHECK(g.the_event().head().payments.charges_resting == 0);
}

TEST_CASE("session: an unknown capture is asked again, never undone blindly", "[domain][session]") {
  group g;
  g.define(group::two_blocks_and_a_floor());
  auto id = g.admit("alice");
  g.hold("alice", id, 1, {group::seats(1, {0})});
  g.pay("alice", id, 1, 1);
  g.settle("alice", charge_step::authorise, charge_outcome::done);
  g.settle("alice", charge_step::capture, charge_outcome::unknown);
  CHECK(g.block(1).counts().confirmed == 1);
  CHECK(g.charges.empty()); // nothing under way until the retry is due
  g.pass(500ms);
  g.pulse_all();
  REQUIRE(g.awaits(charge_step::capture));
  CHECK(g.charges.front().attempt == 2);

  SECTION("in the end it took effect") {
    g.settle("alice", charge_step::capture, charge_outcome::done);
    CHECK(g.state_of("alice", 1) == reservation_state::confirmed);
  }
  SECTION("in the end it was refused: seats return, the authorisation is voided") {
    g.settle("alice", charge_step::capture, charge_outcome::refused);
    CHECK(g.state_of("alice", 1) == reservation_state::failed);
    CHECK(g.block(1).counts().available == 10);
    CHECK(g.awaits(charge_step::cancel));
  }
  SECTION("past the payment window people are told it is stuck, and it is still asked") {
    g.pass(120s);
    g.settle("alice", charge_step::capture, charge_outcome::unknown);
    CHECK(g.state_of("alice", 1) == reservation_state::stuck);
    CHECK(std::get<refusal>(g.of("alice").ask(g.now, ask_hold{group::hold_named(1)})).why == errc::payment_running);
    g.pass(30s);
    g.pulse_all();
    g.settle("alice", charge_step::capture, charge_outcome::done);
    CHECK(g.state_of("alice", 1) == reservation_state::confirmed);
  }
}

TEST_CASE("session: the card goes to the provider once, and is kept no longer", "[domain][session]") {
  group g;
  g.define(group::two_blocks_and_a_floor());
  auto id = g.admit("alice");
  g.hold("alice", id, 1, {group::seats(1, {0})});
  g.pay("alice", id, 1, 1);
  auto card = [&] { return g.of("alice").state().reservations.at(group::reservation_named(1)).pay.card; };
  CHECK(g.charges.front().card == "4242424242424242");
  SECTION("taken") {
    g.settle("alice", charge_step::authorise, charge_outcome::done);
    CHECK(g.charges.front().card.empty());
    CHECK(card().empty());
  }
  SECTION("declined") {
    g.settle("alice", charge_step::authorise, charge_outcome::refused);
    CHECK(card().empty());
  }
  SECTION("unknown, and given up") {
    g.settle("alice", charge_step::authorise, charge_outcome::unknown);
    CHECK(card().empty());
  }
}

TEST_CASE("session: the same payment key pays once", "[domain][session]") {
  group g;
  g.define(group::two_blocks_and_a_floor());
  auto id = g.admit("alice");
  g.hold("alice", id, 1, {group::seats(1, {0})});
  auto first = g.pay("alice", id, 1, 1);
  g.settle("alice", charge_step::authorise, charge_outcome::done);
  g.settle("alice", charge_step::capture, charge_outcome::done);
  auto again = g.run(alice, pay_hold{{"pay-1", {1, 1}},
                                     id,
                                     group::hold_named(1),
                                     group::reservation_named(9),
                                     payment_method::card,
                                     "4242424242424242"});
  CHECK(std::get<reservation_reply>(*again).reservation == std::get<reservation_reply>(*first).reservation);
  CHECK(std::get<reservation_reply>(*again).state == reservation_state::paying); // what was answered then
  CHECK(g.charges.empty());
}

TEST_CASE("session: a cancelled reservation gives seats and money back, once", "[domain][session]") {
  group g;
  g.define(group::two_blocks_and_a_floor());
  auto id = g.admit("alice");
  g.hold("alice", id, 1, {group::seats(1, {0})});
  g.pay("alice", id, 1, 1);
  CHECK(g.refused(alice, cancel_reservation{group::reservation_named(1)}) == errc::not_cancellable);
  g.settle("alice", charge_step::authorise, charge_outcome::done);
  g.settle("alice", charge_step::capture, charge_outcome::done);
  g.get<reservation_reply>(alice, cancel_reservation{group::reservation_named(1)});
  CHECK(g.state_of("alice", 1) == reservation_state::refund_pending);
  CHECK(g.block(1).counts().available == 10);
  CHECK(g.the_event().head().sales.sold == 0);
  g.get<reservation_reply>(alice, cancel_reservation{group::reservation_named(1)});
  CHECK(g.charges.size() == 1);
  g.settle("alice", charge_step::refund, charge_outcome::done);
  CHECK(g.state_of("alice", 1) == reservation_state::refunded);
  CHECK(g.the_event().head().sales.revenue == 0);
}

TEST_CASE("session: leaving releases what is not being paid for", "[domain][session]") {
  group g;
  g.define(group::two_blocks_and_a_floor());
  auto id = g.admit("alice");
  g.hold("alice", id, 1, {group::seats(1, {0})});
  g.hold("alice", id, 2, {group::seats(2, {0})});
  g.pay("alice", id, 1, 1);
  g.get<done>(entity_ref::of_event(group::number), complete_visit{"alice", {1}});
  CHECK(g.block(2).counts().available == 10);
  CHECK(g.block(1).counts().held == 1);
  g.settle("alice", charge_step::authorise, charge_outcome::done);
  g.settle("alice", charge_step::capture, charge_outcome::done);
  CHECK(g.state_of("alice", 1) == reservation_state::confirmed);
}

} // namespace session_test
