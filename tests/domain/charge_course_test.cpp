// The course of a charge: what the provider reports decides, and nothing else does.
#include "domain/charge_course.hpp"

#include <catch2/catch.hpp>

namespace charge_course_test {

using namespace sluice;
using namespace sluice::domain;
using namespace std::chrono_literals;

namespace {

/// One charge in a test, with a clock that moves by what the course waits.
class journey {
  charge_course course_;
  milliseconds now_{1'000'000};

public:
  explicit journey(charge_step step, bool again = false)
      : course_{charge_patience{}, step, again}, next{course_.begin()} {}

  charge_move next;

  journey& hears(std::uint32_t status, std::optional<payment_state> payment = std::nullopt, milliseconds come_back = {},
                 milliseconds took = 0ms) {
    REQUIRE(next.what != charge_move::kind::settle);
    now_ += next.wait + took;
    next = course_.on(now_, {status, payment, {}, come_back});
    return *this;
  }

  bool acts() const { return next.what == charge_move::kind::act; }

  bool asks() const { return next.what == charge_move::kind::ask; }

  /// Empty: not settled.
  std::optional<charge_outcome> outcome() const {
    return next.what == charge_move::kind::settle ? std::make_optional(next.outcome) : std::nullopt;
  }

  milliseconds now() const { return now_; }
};

using s = payment_state;

} // namespace

TEST_CASE("charge_course: the payment's state decides, not the status", "[domain][charge]") {
  CHECK(journey{charge_step::authorise}.hears(200, s::authorised).outcome() == charge_outcome::done);
  CHECK(journey{charge_step::authorise}.hears(402, s::declined).outcome() == charge_outcome::refused);
  CHECK(journey{charge_step::capture}.hears(409, s::captured).outcome() == charge_outcome::done); // "already captured"
  CHECK(journey{charge_step::capture}.hears(500, s::captured).outcome() == charge_outcome::done);
  CHECK(journey{charge_step::capture}.hears(409, s::voided).outcome() == charge_outcome::refused);
  CHECK(journey{charge_step::refund}.hears(409, s::refunded).outcome() == charge_outcome::done);
}

TEST_CASE("charge_course: what is no word of the provider says nothing", "[domain][charge]") {
  journey j{charge_step::capture};
  j.hears(404); // a proxy's
  CHECK(j.asks());
  j.hears(404);
  CHECK(j.asks());
  SECTION("until it speaks") {
    j.hears(200, s::captured);
    CHECK(j.outcome() == charge_outcome::done);
  }
  SECTION("or has been silent for long: then nobody knows") {
    auto began = j.now();
    while (!j.outcome())
      j.hears(0);
    CHECK(j.outcome() == charge_outcome::unknown);
    CHECK_FALSE(j.next.payment);
    CHECK(j.now() - began >= 18s);
    CHECK(j.now() - began <= 23s);
  }
}

TEST_CASE("charge_course: a bank that thinks for a minute is waited for", "[domain][charge]") {
  journey j{charge_step::authorise};
  CHECK(j.next.deadline >= 75s);
  j.hears(0, std::nullopt, {}, 90s);
  CHECK(j.asks()); // the answer may have been lost
  j.hears(200, s::authorised);
  CHECK(j.outcome() == charge_outcome::done);
}

TEST_CASE("charge_course: while a step is not answered, its effect may show elsewhere", "[domain][charge]") {
  charge_course c{charge_patience{}, charge_step::authorise, false};
  CHECK(c.begin().look > 0ms);
  CHECK_FALSE(c.on_look({}));                     // silence beside silence
  CHECK_FALSE(c.on_look({404, s::none, {}, {}})); // the bank still thinks
  auto settled = c.on_look({200, s::authorised, {}, {}});
  REQUIRE(settled);
  CHECK(settled->outcome == charge_outcome::done);
}

TEST_CASE("charge_course: it comes back when it was told to", "[domain][charge]") {
  journey j{charge_step::authorise};
  j.hears(429, std::nullopt, 3s);
  CHECK(j.acts());
  CHECK(j.next.wait == 3s);
  j.hears(503, std::nullopt, 2s);
  CHECK(j.asks()); // this one may have begun something
  CHECK(j.next.wait == 2s);
  j.hears(404, s::none).hears(200, s::authorised);
  CHECK(j.outcome() == charge_outcome::done);
  SECTION("but not for ever") {
    journey k{charge_step::authorise};
    while (!k.outcome())
      k.hears(429, std::nullopt, 25s);
    CHECK(k.outcome() == charge_outcome::unknown);
  }
}

TEST_CASE("charge_course: what an earlier desk may have done is asked about first", "[domain][charge]") {
  journey j{charge_step::capture, true};
  CHECK(j.asks());
  SECTION("it had taken effect") {
    CHECK(j.hears(200, s::captured).outcome() == charge_outcome::done);
  }
  SECTION("it had not") {
    CHECK(j.hears(200, s::authorised).acts());
  }
}

TEST_CASE("charge_course: a refusal that leaves the payment as it was", "[domain][charge]") {
  SECTION("is final with 402") {
    CHECK(journey{charge_step::capture}.hears(402, s::authorised).outcome() == charge_outcome::refused);
  }
  SECTION("else the same step may be under way from an earlier call") {
    journey j{charge_step::capture};
    CHECK(j.hears(409, s::authorised).asks());
    CHECK(j.hears(200, s::captured).outcome() == charge_outcome::done);
  }
  SECTION("and the third time it counts, but for a capture, which may take longer") {
    for (auto [step, found, outcome] : {std::tuple{charge_step::capture, s::authorised, charge_outcome::unknown},
                                        {charge_step::capture, s::none, charge_outcome::unknown},
                                        {charge_step::authorise, s::none, charge_outcome::refused}}) {
      journey j{step};
      int calls = 0;
      for (; !j.outcome(); ++calls)
        j.hears(j.acts() ? 409 : 200, found);
      CHECK(calls <= 5);
      CHECK(j.outcome() == outcome);
    }
  }
}

TEST_CASE("charge_course: cancelling leaves no money behind", "[domain][charge]") {
  journey j{charge_step::cancel};
  CHECK(j.asks());
  CHECK(j.next.wait > 0ms); // an earlier step may be on its way
  SECTION("an authorisation is voided") {
    CHECK(j.hears(200, s::authorised).acts());
    CHECK(j.next.step == charge_step::cancel);
    CHECK(j.hears(200, s::voided).outcome() == charge_outcome::done);
  }
  SECTION("a capture that came late is refunded") {
    CHECK(j.hears(200, s::captured).acts());
    CHECK(j.next.step == charge_step::refund);
    CHECK(j.hears(200, s::refunded).outcome() == charge_outcome::done);
  }
  SECTION("captured between question and void") {
    CHECK(j.hears(200, s::authorised).acts());
    CHECK(j.hears(409, s::captured).asks());
    CHECK(j.hears(200, s::captured).acts());
    CHECK(j.next.step == charge_step::refund);
  }
  SECTION("where there is nothing, that is said: something may come") {
    CHECK(j.hears(404, s::none).acts()); // some providers remember the void
    CHECK(j.hears(409, s::none).outcome() == charge_outcome::done);
    CHECK(j.next.payment == s::none);
  }
  SECTION("where it was never authorised, nothing is left to do") {
    CHECK(j.hears(200, s::declined).outcome() == charge_outcome::done);
  }
}

TEST_CASE("charge_course: a provider that answers and does not act is left after a few tries", "[domain][charge]") {
  journey j{charge_step::capture};
  int acts = 0;
  while (!j.outcome()) {
    acts += j.acts() ? 1 : 0;
    if (j.acts())
      j.hears(500);
    else
      j.hears(200, s::authorised);
  }
  CHECK(j.outcome() == charge_outcome::unknown);
  CHECK(j.next.payment == s::authorised);
  CHECK(acts == 4);
}

} // namespace charge_course_test
