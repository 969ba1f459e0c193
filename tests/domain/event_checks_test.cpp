// What an event makes of a warm-up, of mismatches, and of payments that are stuck.
#include "support/group.hpp"

namespace event_checks_test {

using namespace sluice;
using namespace sluice::domain;
using namespace std::chrono_literals;
using test::group;

namespace {

const auto show = entity_ref::of_event(group::number);

} // namespace

TEST_CASE("event: a required warm-up gates the opening", "[domain][checks]") {
  group g;
  g.now.level = 4;
  auto d = group::two_blocks_and_a_floor();
  d.warm_up = warm_up_policy::require;
  d.sale_opens_at = g.now.wall + 1min;
  g.define(d);
  auto is_open = [&] {
    return std::holds_alternative<ticket_reply>(*g.run(show, join{"user" + std::to_string(g.index)}));
  };
  g.get<done>(show, note_warm_up{1, {}, {}});
  CHECK_FALSE(is_open());
  SECTION("one that passed opens it on time, and none closes it again") {
    g.pass(1min);
    CHECK(is_open());
    g.get<done>(show, note_warm_up{1, "cold", {}});
    CHECK(is_open());
  }
  SECTION("the last one counts, and an operator can override it") {
    g.get<done>(show, note_warm_up{1, "cold", {}});
    g.pass(1min);
    CHECK_FALSE(is_open());
    g.get<done>(show, control_event{event_action::open, {}, false, "night"});
    CHECK(is_open());
  }
  SECTION("a raffle whose entry has closed stays closed") {
    d.raffle = true;
    d.pre_queue_seconds = 600;
    g.define(d);
    g.get<done>(show, note_warm_up{2, {}, {}});
    g.get<ticket_reply>(show, join{"early"});
    g.pass(1min);
    g.get<done>(show, note_warm_up{2, "cold", {}});
    CHECK(g.the_event().head().raffle.progress.at == raffle_state::stage::closed);
  }
  SECTION("another definition needs its own") {
    d.sale_opens_at.reset();
    g.define(d);
    CHECK(g.refused(show, note_warm_up{1, {}, {}}) == errc::action_not_allowed);
    CHECK_FALSE(is_open());
    g.get<done>(show, note_warm_up{2, {}, {}});
    CHECK(is_open());
  }
}

TEST_CASE("event: a mismatch stops its blocks and no others", "[domain][checks]") {
  group g;
  g.now.level = 4;
  g.define(group::two_blocks_and_a_floor());
  auto id = g.admit("alice");
  g.hold("alice", id, 1, {group::seats(1, {0}), group::seats(2, {0})});
  settle_mismatch lost{
      "m", "repaired", {}, "night", "r", group::reservation_named(9), {group::seats(1, {5, 6}), group::places(3, 4)},
      700};
  auto too_early = lost;
  too_early.request_id = "early";
  CHECK(g.refused(show, too_early) == errc::action_not_allowed);
  g.get<done>(show, note_mismatches{{1, "odd", {{3}, {1}, {99}}, true}});
  CHECK(std::get<refusal>(*g.hold("alice", id, 2, {group::seats(1, {1})})).why == errc::sale_stopped);
  CHECK(std::get<refusal>(*g.hold("alice", id, 3, {group::places(3, 1)})).why == errc::sale_stopped);
  CHECK(std::get<refusal>(*g.pay("alice", id, 1, 1)).why == errc::sale_stopped);
  CHECK(g.charges.empty());
  CHECK(g.block(1).counts().held + g.block(2).counts().held == 0);
  CHECK(std::holds_alternative<hold_reply>(*g.hold("alice", id, 4, {group::seats(2, {1})})));
  g.get<done>(show, lost);
  g.get<done>(show, lost);
  CHECK(g.the_area(3).counts().confirmed == 4);
  CHECK(g.the_event().head().sales.sold == 6);
  CHECK(g.the_event().head().sales.revenue == 700);
  g.get<done>(show, note_mismatches{});
  CHECK(std::get<refusal>(*g.hold("alice", id, 5, {group::seats(1, {5})})).why == errc::seat_not_available);
  CHECK(std::holds_alternative<hold_reply>(*g.hold("alice", id, 6, {group::seats(1, {1}), group::places(3, 1)})));
}

TEST_CASE("event: a repair does not book a seat that a definition of the same entry renumbers", "[domain][checks]") {
  group g;
  g.now.level = ordered_repair_level;
  auto d = group::two_blocks_and_a_floor();
  g.define(d);
  g.get<done>(show, note_mismatches{{1, "odd", {{1}}, true}});
  d.sections.front().blocks.front().rows.front().seats.front().number = "22a";
  settle_mismatch lost{"m", "repaired", {}, "night", "r", group::reservation_named(9), {group::seats(1, {0})}, 100};
  auto replies = g.run_together(show, {define_event{d, 42, "test"}, lost});
  CHECK(std::get<event_reply>(*replies[0]).changed);
  CHECK(std::holds_alternative<refusal>(*replies[1]));
  CHECK(g.block(1).counts().confirmed == 0);
}

TEST_CASE("event: a stuck payment keeps its seats, is counted, and can be tried at once", "[domain][checks]") {
  group g;
  g.now.level = 4;
  g.define(group::two_blocks_and_a_floor());
  auto id = g.admit("alice");
  g.hold("alice", id, 1, {group::seats(1, {0})});
  g.pay("alice", id, 1, 1);
  g.settle("alice", charge_step::authorise, charge_outcome::done);
  g.pass(121s);
  g.settle("alice", charge_step::capture, charge_outcome::unknown);
  CHECK(g.the_event().head().payments.payments_stuck == 1);
  CHECK(g.block(1).counts().confirmed == 1);
  CHECK(g.charges.empty());
  for (int twice = 0; twice < 2; ++twice)
    g.get<done>(entity_ref::of_session(group::number, "alice"), retry_charge{group::reservation_named(1)});
  CHECK(g.charges.at(0).attempt == 2);
  g.settle("alice", charge_step::capture, charge_outcome::done);
  CHECK(g.the_event().head().payments.payments_stuck == 0);
}

} // namespace event_checks_test
