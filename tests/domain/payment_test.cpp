// Payments that go wrong, from feature level 4 on: the seats stay the customer's until the hold's own end, and what was given
// up is looked after.
#include "support/group.hpp"

namespace payment_test {

using namespace sluice;
using namespace sluice::domain;
using namespace std::chrono_literals;
using test::group;

namespace {

const auto alice = entity_ref::of_session(group::number, "alice");

struct sale : group {
  sale() {
    now.level = 4;
    define(two_blocks_and_a_floor());
    id = admit("alice");
    held = std::get<hold_reply>(*hold("alice", id, 1, {seats(1, {0, 1}), seats(2, {3})}));
  }

  reply ask_for_hold() { return of("alice").ask(now, ask_hold{hold_named(1)}); }

  errc hold_is_gone() { return std::get<refusal>(ask_for_hold()).why; }

  void decline(std::uint8_t reservation) {
    pay("alice", id, 1, reservation);
    settle("alice", charge_step::authorise, charge_outcome::refused, "CARD_DECLINED", payment_state::declined);
    CHECK(state_of("alice", reservation) == reservation_state::failed);
  }

  admission_id id;
  hold_reply held;
};

} // namespace

TEST_CASE("payment: after a declined card another one can pay for the same hold", "[domain][payment]") {
  sale g;
  g.pass(10s);
  g.decline(1);
  auto now = std::get<hold_reply>(g.ask_for_hold());
  CHECK(now.expires == g.held.expires);
  CHECK(now.parts == g.held.parts);
  CHECK(now.expires_in_ms == 290'000);
  CHECK(g.block(1).counts().held == 2);
  CHECK(g.charges.empty());
  SECTION("and gets the seats") {
    g.pay("alice", g.id, 1, 2);
    g.settle("alice", charge_step::authorise, charge_outcome::done);
    g.settle("alice", charge_step::capture, charge_outcome::done);
    CHECK(g.state_of("alice", 2) == reservation_state::confirmed);
    CHECK(g.state_of("alice", 1) == reservation_state::failed);
    CHECK(g.block(1).counts().confirmed == 2);
  }
  SECTION("until the hold's own end") {
    g.pass(290s);
    g.pulse_all();
    CHECK(g.hold_is_gone() == errc::hold_lapsed);
    CHECK(g.block(1).counts().available == 10);
    CHECK(g.block(2).counts().available == 10);
  }
  SECTION("or until its owner gives it back") {
    g.get<done>(alice, release_hold{g.id, group::hold_named(1)});
    CHECK(g.block(1).counts().available == 10);
  }
  SECTION("or until the visit ends") {
    g.get<done>(entity_ref::of_event(group::number), complete_visit{"alice", {1}});
    CHECK(g.block(1).counts().available == 10);
  }
  SECTION("five times") {
    for (std::uint8_t n = 2; n <= 5; ++n)
      g.decline(n);
    CHECK(g.hold_is_gone() == errc::cards_declined);
    CHECK(g.block(1).counts().available == 10);
    CHECK(std::get<refusal>(*g.pay("alice", g.id, 1, 6)).why == errc::cards_declined);
  }
}

TEST_CASE("payment: a hold whose end passed while it was paid for is released", "[domain][payment]") {
  sale g;
  g.pass(295s);
  g.pay("alice", g.id, 1, 1);
  g.pass(5s);
  g.pulse_all();
  CHECK(g.block(1).counts().held == 2); // pinned
  g.settle("alice", charge_step::authorise, charge_outcome::refused, {}, payment_state::declined);
  CHECK(g.hold_is_gone() == errc::hold_lapsed);
  CHECK(g.block(1).counts().available == 10);
}

TEST_CASE("payment: a refused capture leaves the hold as it was, too", "[domain][payment]") {
  sale g;
  std::get<hold_reply>(*g.hold("alice", g.id, 2, {group::places(3, 2)}));
  g.pay("alice", g.id, 1, 1);
  g.settle("alice", charge_step::authorise, charge_outcome::done);
  CHECK(g.block(1).counts().confirmed == 2);
  g.settle("alice", charge_step::capture, charge_outcome::refused, {}, payment_state::authorised);
  CHECK(g.block(1).counts().held == 2);
  CHECK(g.block(1).counts().confirmed == 0);
  CHECK(std::get<hold_reply>(g.ask_for_hold()).expires == g.held.expires);
  REQUIRE(g.awaits(charge_step::cancel));
  g.settle("alice", charge_step::cancel, charge_outcome::done, {}, payment_state::voided);
  CHECK(g.charges.empty());
  CHECK(g.the_event().head().payments.charges_open == 0);
  g.pass(300s);
  g.pulse_all();
  CHECK(g.block(1).counts().available == 10);
}

TEST_CASE("payment: places of an area come back to their hold as seats do", "[domain][payment]") {
  sale g;
  auto d = group::two_blocks_and_a_floor();
  d.categories[1].price = 700;
  g.define(d);
  g.hold("alice", g.id, 2, {group::places(3, 4)});
  bool confirmed = GENERATE(true, false);
  g.pay("alice", g.id, 2, 1);
  if (confirmed)
    g.settle("alice", charge_step::authorise, charge_outcome::done);
  g.settle("alice", confirmed ? charge_step::capture : charge_step::authorise, charge_outcome::refused);
  CHECK(g.the_area(3).counts().held == 4);
  CHECK(g.the_area(3).counts().confirmed == 0);
  g.pass(300s);
  g.pulse_all();
  CHECK(g.the_area(3).counts().available == 50);
}

TEST_CASE("payment: given up, the provider is asked ever more rarely, for a week", "[domain][payment]") {
  sale g;
  g.pay("alice", g.id, 1, 1);
  if (GENERATE(true, false)) {
    g.settle("alice", charge_step::authorise, charge_outcome::unknown);
    CHECK(std::holds_alternative<hold_reply>(g.ask_for_hold())); // it burns no hold
  } else {
    g.pass(120s);
    g.pulse_all();
  }
  CHECK(g.state_of("alice", 1) == reservation_state::failed);
  auto nothing_yet = [&] {
    REQUIRE(g.awaits(charge_step::cancel));
    g.settle("alice", charge_step::cancel, charge_outcome::done, {}, payment_state::none);
    CHECK(g.charges.empty());
  };
  nothing_yet();
  const auto& head = g.the_event().head();
  CHECK(head.payments.charges_open == 0);
  CHECK(head.payments.charges_resting == 1);
  auto next_look = [&] {
    auto due = g.of("alice").next_deadline(g.now);
    REQUIRE(due);
    auto wait = *due - g.now.log;
    g.pass(wait);
    g.pulse_all();
    return wait;
  };
  SECTION("it comes late, and is voided") {
    for (int i = 0; i < 16; ++i) {
      next_look();
      nothing_yet();
    }
    CHECK(next_look() == 1h);
    g.settle("alice", charge_step::cancel, charge_outcome::done, {}, payment_state::voided);
    CHECK(head.payments.charges_resting == 0);
    CHECK_FALSE(g.of("alice").next_deadline(g.now));
  }
  SECTION("a desk that was gone reports it") {
    auto first = group::reservation_named(1);
    g.run(alice, charge_settled{first, charge_step::authorise, 1, charge_outcome::done, {}, payment_state::authorised});
    CHECK(head.payments.charges_open == 1);
    CHECK(head.payments.charges_resting == 0);
    g.settle("alice", charge_step::cancel, charge_outcome::done, {}, payment_state::voided);
    CHECK(head.payments.charges_open == 0);
  }
  SECTION("however often that is reported, the void is soon tried again") {
    for (int i = 0; i < 12; ++i)
      g.run(alice, charge_settled{group::reservation_named(1),
                                  charge_step::authorise,
                                  1,
                                  charge_outcome::done,
                                  {},
                                  payment_state::authorised});
    g.charges = {g.charges.back()};
    g.settle("alice", charge_step::cancel, charge_outcome::unknown);
    CHECK(next_look() < 5s);
  }
  SECTION("the provider says nothing for long: it is still asked") {
    next_look();
    g.settle("alice", charge_step::cancel, charge_outcome::unknown);
    next_look();
    nothing_yet();
    CHECK(head.payments.charges_resting == 1);
  }
  SECTION("nothing ever comes") {
    int looks = 0;
    while (g.of("alice").next_deadline(g.now)) {
      next_look();
      g.settle("alice", charge_step::cancel, charge_outcome::done, {}, payment_state::none);
      ++looks;
    }
    CHECK(looks > 100);
    CHECK(looks < 200);
    CHECK(head.payments.charges_resting == 0);
  }
  SECTION("the event can be removed, by force and knowingly") {
    g.get<done>(entity_ref::of_event(group::number), complete_visit{"alice", {1}});
    auto event = entity_ref::of_event(group::number);
    auto why = std::get<refusal>(*g.run(event, control_event{event_action::remove, {}, false, "test"}));
    CHECK(why.why == errc::event_in_sale);
    CHECK(why.detail.find("abandoned") != std::string::npos);
    g.get<done>(event, control_event{event_action::remove, {}, true, "test"});
  }
}

TEST_CASE("payment: an authorisation that comes after all is voided, and then nothing is open any more",
          "[domain][payment]") {
  sale g;
  g.pay("alice", g.id, 1, 1);
  g.settle("alice", charge_step::authorise, charge_outcome::unknown);
  REQUIRE(g.awaits(charge_step::cancel));
  const auto& head = g.the_event().head();
  auto next_look = [&] {
    auto due = g.of("alice").next_deadline(g.now);
    REQUIRE(due);
    g.pass(*due - g.now.log);
    g.pulse_all();
  };
  SECTION("while the provider is asked") {}
  SECTION("before it is asked again") {
    g.settle("alice", charge_step::cancel, charge_outcome::unknown);
  }
  SECTION("after it had nothing, which may change") {
    g.settle("alice", charge_step::cancel, charge_outcome::done, {}, payment_state::none);
    CHECK(head.payments.charges_resting == 1);
  }
  SECTION("after a week, when nobody asks any more") {
    g.settle("alice", charge_step::cancel, charge_outcome::done, {}, payment_state::none);
    while (g.of("alice").next_deadline(g.now)) {
      next_look();
      g.settle("alice", charge_step::cancel, charge_outcome::done, {}, payment_state::none);
    }
    CHECK(head.payments.charges_resting == 0);
  }
  g.run(
      alice,
      charge_settled{
          group::reservation_named(1), charge_step::authorise, 1, charge_outcome::done, {}, payment_state::authorised});
  CHECK(head.payments.charges_open == 1);
  CHECK(head.payments.charges_resting == 0);
  if (g.charges.empty())
    next_look();
  g.settle("alice", charge_step::cancel, charge_outcome::done, {}, payment_state::voided);
  CHECK(g.charges.empty());
  CHECK_FALSE(g.of("alice").next_deadline(g.now));
  CHECK(head.payments.charges_open == 0);
  CHECK(head.payments.charges_resting == 0);
  g.run(entity_ref::of_event(group::number), complete_visit{"alice", {1}});
  g.get<done>(entity_ref::of_event(group::number), control_event{event_action::remove, {}, false, "test"});
}

TEST_CASE("payment: whoever waits reads since when the provider is silent", "[domain][payment]") {
  sale g;
  g.pay("alice", g.id, 1, 1);
  g.settle("alice", charge_step::authorise, charge_outcome::done);
  auto silent_since = [&] {
    return std::get<reservation_reply>(g.of("alice").ask(g.now, ask_reservation{group::reservation_named(1)}))
        .silent_since;
  };
  CHECK_FALSE(silent_since());
  auto since = g.now.wall;
  for (int i = 0; i < 3; ++i) {
    g.settle("alice", charge_step::capture, charge_outcome::unknown);
    CHECK(silent_since() == since);
    g.pass(5s);
    g.pulse_all();
  }
  SECTION("until it answers") {
    g.settle("alice", charge_step::capture, charge_outcome::done, {}, payment_state::captured);
  }
  SECTION("though it may not know the outcome") {
    g.settle("alice", charge_step::capture, charge_outcome::unknown, {}, payment_state::authorised);
  }
  CHECK_FALSE(silent_since());
}

TEST_CASE("payment: what began at an older level ends as it did then", "[domain][payment]") {
  group g;
  g.define(group::two_blocks_and_a_floor());
  auto id = g.admit("alice");
  g.hold("alice", id, 1, {group::seats(1, {0})});
  g.pay("alice", id, 1, 1);
  g.now.level = 4;
  g.settle("alice", charge_step::authorise, charge_outcome::refused, {}, payment_state::declined);
  CHECK(g.state_of("alice", 1) == reservation_state::failed);
  CHECK(g.block(1).counts().available == 10);
}

} // namespace payment_test
