// The cancellation deadline (`cancelUntil`), from feature level 5 on.
#include "domain/model/definition/cancel_policy.hpp"
#include "support/group.hpp"

namespace cancellation_test {

using namespace sluice;
using namespace sluice::domain;
using namespace std::chrono_literals;
using test::group;

namespace {

/// Alice has paid for two seats, ten hours before the start.
struct booked_show : group {
  explicit booked_show(std::uint32_t level = 5) {
    now.level = level;
    show.starts_at = now.wall + 10h;
    define(show);
    auto visit = admit("alice");
    hold("alice", visit, 1, {seats(1, {0, 1})});
    pay("alice", visit, 1, 1);
    settle("alice", charge_step::authorise, charge_outcome::done);
    settle("alice", charge_step::capture, charge_outcome::done);
    REQUIRE(state_of("alice", 1) == reservation_state::confirmed);
  }

  void set(const cancel_policy& policy) {
    show.cancel_until = policy;
    define(show);
  }

  void check_cancels(bool by_operator = false) {
    auto answer = get<reservation_reply>(buyer, cancel_reservation{request.reservation, by_operator});
    CHECK(answer.state == reservation_state::refund_pending);
    CHECK(awaits(charge_step::refund));
    CHECK(block(1).counts().available == 10);
    CHECK(the_event().head().sales.sold == 0);
  }

  void check_refuses() {
    auto before = of("alice").state();
    facts.clear();
    CHECK(refused(buyer, request) == errc::cancellation_closed);
    CHECK(of("alice").state().reservations == before.reservations);
    CHECK(charges.empty());
    CHECK(block(1).counts().confirmed == 2);
    CHECK(the_event().head().sales.sold == 2);
    CHECK(std::none_of(facts.begin(), facts.end(),
                       [](const fact& f) { return std::holds_alternative<reservation_moved>(f); }));
  }

  event_definition show = two_blocks_and_a_floor();
  entity_ref buyer = entity_ref::of_session(number, "alice");
  cancel_reservation request{reservation_named(1)};
};

bool has_cancel_remark(const std::vector<definition_error>& all, std::string_view words) {
  return std::any_of(all.begin(), all.end(), [words](const definition_error& e) {
    return e.pointer == "/cancelUntil" && e.detail.find(words) != std::string::npos;
  });
}

} // namespace

TEST_CASE("cancellation: a buyer can cancel until the millisecond before the deadline", "[domain][cancellation]") {
  booked_show g;
  milliseconds left = 10h; // by default, until the start
  auto form = GENERATE(0, 1, 2, 3);
  CAPTURE(form);
  if (form == 1) {
    g.set({.seconds_before = 3 * 3'600});
    left = 7h;
  } else if (form > 1) {
    left = form == 2 ? 1h : 30h; // before the start, and after it
    g.set({.at = g.now.wall + left});
  }
  SECTION("just in time") {
    g.pass(left - 1ms);
    g.check_cancels();
  }
  SECTION("at the deadline") {
    g.pass(left);
    g.check_refuses();
  }
}

TEST_CASE("cancellation: with never, only an operator can cancel", "[domain][cancellation]") {
  booked_show g;
  g.set({.never = true});
  g.check_refuses();
  g.check_cancels(true);
}

TEST_CASE("cancellation: the current definition decides", "[domain][cancellation]") {
  booked_show g;
  g.pass(11h);
  g.check_refuses();
  SECTION("a postponed show") {
    g.show.starts_at += 24h;
  }
  SECTION("a later deadline") {
    g.show.cancel_until.at = g.now.wall + 1h;
  }
  g.define(g.show);
  g.check_cancels();
}

TEST_CASE("cancellation: the deadline is enforced from feature level 5 on", "[domain][cancellation]") {
  booked_show g{GENERATE(1U, 4U)};
  g.pass(11h);
  SECTION("below it, the session cancels without asking the event") {
    auto copy = g.of("alice");
    effects out;
    copy.apply({g.now, g.index + 1}, g.request, out);
    CHECK(std::holds_alternative<answer>(out.back()));
    g.check_cancels();
  }
  SECTION("from then on, also for earlier reservations") {
    g.now.level = 5;
    g.check_refuses();
  }
}

TEST_CASE("cancellation: a repeated one keeps its answer and refunds once", "[domain][cancellation]") {
  booked_show g;
  auto answers = g.run_together(g.buyer, {g.request, g.request});
  REQUIRE((answers[0] && answers[1]));
  auto first = std::get<reservation_reply>(*answers[0]);
  CHECK(first.state == reservation_state::refund_pending);
  CHECK(std::get<reservation_reply>(*answers[1]) == first);
  g.pass(11h);
  CHECK(g.get<reservation_reply>(g.buyer, g.request) == first);
  REQUIRE(g.charges.size() == 1);
  CHECK(g.charges.front().attempt == 1);
  CHECK(g.the_event().head().sales.revenue == 0);
}

TEST_CASE("cancellation: durations are read in several spellings and written in one", "[domain][cancellation]") {
  auto written = [](std::string_view text) {
    auto policy = relative_cancel_policy(text);
    return policy ? relative_text(*policy) : "refused";
  };
  CHECK(written("48h") == "2d");
  CHECK(written("1 Day 12 hours before") == "36h");
  CHECK(written("1h30m") == "90m");
  CHECK(written("61 s") == "61s");
  CHECK(written("0h") == "startsAt");
  CHECK(written("startsAt") == "startsAt");
  CHECK(written("Never") == "never");
  for (const char* text :
       {"", "48", "h", "-2h", "1.5h", "2 months", "2h after", "before", "2h before 3h", "2030-06-21"})
    CHECK(written(text) == "refused");
  CHECK(relative_cancel_policy("99999999999999999999999d") ==
        cancel_policy{.seconds_before = cancel_policy::seconds_before_max + 1});
}

TEST_CASE("cancellation: mistakes and doubtful deadlines are reported", "[domain][cancellation]") {
  auto now = wall_time_from_ms(1'800'000'000'000);
  auto usual = group::two_blocks_and_a_floor();
  usual.starts_at = now + 100h;
  usual.sale_opens_at = now + 10h;
  auto with = [&](const cancel_policy& policy) {
    auto d = usual;
    d.cancel_until = policy;
    return d;
  };
  CHECK(check(with({.seconds_before = cancel_policy::seconds_before_max})).empty());
  CHECK(has_cancel_remark(check(with({.seconds_before = cancel_policy::seconds_before_max + 1})), "366 days"));
  CHECK(has_cancel_remark(check(with({.at = now, .never = true})), "only one"));

  for (const auto& sound : {cancel_policy{}, cancel_policy{.never = true}, cancel_policy{.seconds_before = 3'600}})
    CHECK_FALSE(has_cancel_remark(doubts_about(with(sound), now), ""));
  CHECK(has_cancel_remark(doubts_about(with({.at = now + 101h}), now), "after startsAt"));
  CHECK(has_cancel_remark(doubts_about(with({.at = now}), now), "has passed"));
  CHECK(has_cancel_remark(doubts_about(with({.at = now + 5h}), now), "sale.opensAt"));

  auto fixed = with({.at = now + 50h});
  auto postponed = fixed;
  postponed.starts_at += 24h;
  CHECK(has_cancel_remark(doubts_about_change(fixed, postponed, now), "does not move"));
  CHECK(has_cancel_remark(doubts_about_change(usual, with({.never = true}), now + 11h), "existing reservations"));
  CHECK_FALSE(has_cancel_remark(doubts_about_change(usual, fixed, now), "")); // nothing is sold yet
  CHECK_FALSE(has_cancel_remark(doubts_about_change(fixed, usual, now + 11h), ""));

  CHECK(difference(usual, with({.seconds_before = 7'200})) ==
        std::vector<definition_change>{{"/cancelUntil", "startsAt", "2h"}});
}

} // namespace cancellation_test
