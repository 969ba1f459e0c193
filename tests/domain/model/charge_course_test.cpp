// The course of a charge: what the provider reports decides, and nothing else does.
#include "domain/model/payment/charge_course.hpp"

#include <catch2/catch.hpp>

namespace charge_course_test {

using namespace sluice;
using namespace sluice::domain;
using namespace std::chrono_literals;

namespace {

charge card_charge(charge_step step) {
  charge c;
  c.step = step;
  c.attempt = 1;
  c.amount = 5'000;
  c.currency = "EUR";
  return c;
}

/// At feature level 5.
charge charge_of(charge_step step, payment_method method = payment_method::redirect) {
  auto c = card_charge(step);
  c.details.emplace().method = method;
  if (method == payment_method::redirect && step != charge_step::open)
    c.details->ref.checkout = "cs_1";
  return c;
}

/// The second refund record of a payment of 5 000.
charge refund_of(std::int64_t amount, bool is_rest = false, payment_method method = payment_method::redirect) {
  auto c = charge_of(charge_step::refund, method);
  c.amount = amount;
  c.details->refund_number = 2;
  c.details->paid = 5'000;
  c.details->is_rest = is_rest;
  return c;
}

provider_answer state_is(payment_state state) {
  return {200, state, {}, {}};
}

provider_answer fault_is(call_fault fault, const std::string& reason = {}) {
  provider_answer a{400, std::nullopt, reason, {}};
  a.fault = fault;
  return a;
}

provider_answer captured_with(std::int64_t refunded, const std::vector<refund_report>& refunds = {}) {
  auto a = state_is(refunded < 5'000 ? payment_state::captured : payment_state::refunded);
  a.report.amount = 5'000;
  a.report.refunded = refunded;
  a.report.refunds = refunds;
  return a;
}

/// From an adapter for the released protocol.
provider_answer captured_without_refunds(std::optional<std::int64_t> amount = std::nullopt) {
  auto a = state_is(payment_state::captured);
  a.report.amount = amount;
  a.whole_refunds_only = true;
  return a;
}

/// One charge in a test, with a clock that moves by what the course waits.
class journey {
  charge_course course_;
  milliseconds now_{1'000'000};

public:
  explicit journey(const charge& c, bool again = false) : course_{charge_patience{}, c, again}, next{course_.begin()} {}

  explicit journey(charge_step step, bool again = false) : journey{card_charge(step), again} {}

  charge_move next;

  journey& hears(std::uint32_t status, std::optional<payment_state> payment = std::nullopt, milliseconds come_back = {},
                 milliseconds took = 0ms) {
    provider_answer a{status, payment, {}, come_back};
    classify_by_status(a);
    now_ += took;
    return gets(a);
  }

  journey& gets(const provider_answer& a) {
    REQUIRE(next.what != charge_move::kind::settle);
    now_ += next.wait;
    next = course_.on(now_, a);
    return *this;
  }

  /// Answers every act and every read alike until the charge settles. Returns the acts.
  std::vector<provider_request> until_settled(const provider_answer& to_acts, const provider_answer& to_reads) {
    std::vector<provider_request> sent;
    for (int calls = 0; !outcome(); ++calls) {
      REQUIRE(calls < 200);
      if (acts())
        sent.push_back(request());
      gets(acts() ? to_acts : to_reads);
    }
    return sent;
  }

  provider_request request() const { return course_.request(next); }

  charge_settled settled() const {
    REQUIRE(next.what == charge_move::kind::settle);
    return course_.settled(next);
  }

  milliseconds queued() const { return course_.queued(); }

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
  charge_course c{charge_patience{}, card_charge(charge_step::authorise), false};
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

TEST_CASE("charge_course: a charge of level 4 knows neither faults nor reports", "[domain][charge]") {
  journey refused_key{charge_step::authorise};
  refused_key.hears(401);
  CHECK(refused_key.asks());
  journey stored{charge_step::capture};
  CHECK(stored.until_settled(fault_is(call_fault::stored_error), state_is(s::authorised)).size() == 4);
  CHECK(stored.settled().level() == 1);
  journey refund{charge_step::refund};
  CHECK(refund.acts());
  CHECK(refund.gets(captured_with(5'000)).settled().level() == 1);
  CHECK(journey{charge_step::capture}.hears(429, std::nullopt, 500ms).next.wait == 500ms);
}

TEST_CASE("scenario 8: opening is repeated with the same request, since there is no id to read by",
          "[domain][charge]") {
  journey first{charge_of(charge_step::open)};
  journey next_leader{charge_of(charge_step::open), true};
  CHECK(next_leader.acts());
  CHECK(next_leader.next.look == 0ms);
  CHECK(next_leader.hears(0).acts());
  CHECK(next_leader.hears(503, std::nullopt, 2s).acts());
  CHECK(next_leader.request().details == first.request().details);
  auto opened = state_is(s::open);
  opened.report.ref.checkout = "cs_1";
  opened.report.redirect_url = "https://pay.example/1";
  CHECK(next_leader.gets(opened).outcome() == charge_outcome::done);
  CHECK(next_leader.settled().report == opened.report);
}

TEST_CASE("charge_course: a page that cannot be opened ends with its cause", "[domain][charge]") {
  for (auto [fault, outcome] : {std::pair{call_fault::key_refused, charge_outcome::refused},
                                {call_fault::invalid, charge_outcome::refused},
                                {call_fault::stored_error, charge_outcome::unknown},
                                {call_fault::busy, charge_outcome::unknown},
                                {call_fault::none, charge_outcome::unknown}}) {
    journey j{charge_of(charge_step::open)};
    j.until_settled(fault_is(fault), state_is(s::open));
    CHECK(j.outcome() == outcome);
    CHECK(j.settled().fault == fault);
  }
}

TEST_CASE("charge_course: a refused key refuses only an authorisation that cannot have arrived", "[domain][charge]") {
  auto c = charge_of(charge_step::authorise, payment_method::card);
  CHECK(journey{c}.hears(401).outcome() == charge_outcome::refused);
  CHECK(journey{c}.hears(401).settled().fault == call_fault::key_refused);
  CHECK(journey{c}.hears(0).hears(401).outcome() == charge_outcome::unknown);
  CHECK(journey{c}.hears(0).hears(404, s::none).hears(401).outcome() == charge_outcome::unknown);
  CHECK(journey{c, true}.hears(401).outcome() == charge_outcome::unknown);
  CHECK(journey{charge_of(charge_step::capture)}.hears(401).outcome() == charge_outcome::unknown);
  CHECK(journey{refund_of(100)}.gets(fault_is(call_fault::invalid)).outcome() == charge_outcome::unknown);
}

TEST_CASE("charge_course: a check only reads, and soon gives up", "[domain][charge]") {
  auto paid = state_is(s::authorised);
  paid.report.ref.payment = "pi_1";
  journey j{charge_of(charge_step::check)};
  CHECK(j.gets(paid).outcome() == charge_outcome::done);
  CHECK(j.settled().report->ref == provider_ref{"cs_1", "pi_1"});
  for (auto fault : {call_fault::none, call_fault::busy}) {
    journey silent{charge_of(charge_step::check)};
    auto began = silent.now();
    CHECK(silent.until_settled({}, fault_is(fault)).empty());
    CHECK(silent.outcome() == charge_outcome::unknown);
    CHECK(silent.now() - began < 10s);
  }
}

TEST_CASE("scenario 9: after a lost answer the capture is read, then repeated with the same key", "[domain][charge]") {
  journey j{charge_of(charge_step::capture)};
  CHECK(j.next.deadline == 80s);
  CHECK(j.next.look == 0ms);
  CHECK(j.hears(0).asks());
  SECTION("it had taken effect") {
    CHECK(j.hears(200, s::captured).outcome() == charge_outcome::done);
  }
  SECTION("it had not, or Toss does not show it") {
    CHECK(j.hears(200, GENERATE(s::authorised, s::none)).acts());
    CHECK(j.request().details.generation == 0);
    CHECK(j.hears(200, s::captured).outcome() == charge_outcome::done);
  }
}

TEST_CASE("scenario 10: a replayed error asks for a new key once a read shows no effect", "[domain][charge]") {
  auto method = GENERATE(payment_method::card, payment_method::redirect);
  auto error = fault_is(call_fault::stored_error);
  SECTION("the payment stays authorised") {
    journey j{charge_of(charge_step::capture, method)};
    if (method == payment_method::card && GENERATE(true, false))
      error.payment = s::authorised; // Sluice's protocol may give a state with any status
    for (const auto& sent : j.until_settled(error, state_is(s::authorised)))
      CHECK(sent.details.generation == 0);
    CHECK(j.outcome() == charge_outcome::unknown);
    CHECK(j.settled().fault == call_fault::stored_error);
    CHECK(j.settled().payment == s::authorised);
  }
  SECTION("the call had taken effect") {
    CHECK(journey{charge_of(charge_step::capture, method)}.gets(error).hears(200, s::captured).outcome() ==
          charge_outcome::done);
  }
  SECTION("nothing can be read") {
    journey j{charge_of(charge_step::capture, method)};
    CHECK(j.until_settled(error, {}).size() == 1);
    CHECK(j.settled().fault == call_fault::none);
  }
}

TEST_CASE("charge_course: a rejected capture is refused only after a read", "[domain][charge]") {
  journey j{charge_of(charge_step::capture)};
  CHECK(j.gets(fault_is(call_fault::invalid, "AMOUNT_TOO_LARGE")).asks());
  SECTION("somebody else captured it") {
    CHECK(j.hears(200, s::captured).outcome() == charge_outcome::done);
  }
  SECTION("nobody did") {
    CHECK(j.hears(200, s::authorised).outcome() == charge_outcome::refused);
    CHECK(j.settled().reason == "AMOUNT_TOO_LARGE");
  }
}

TEST_CASE("charge_course: a redirect payment is cancelled according to its state", "[domain][charge]") {
  journey j{charge_of(charge_step::cancel)};
  CHECK(j.next.wait == 0ms);
  CHECK(j.hears(200, s::open).acts());
  CHECK(j.request().found == s::open);
  SECTION("the page is closed") {
    CHECK(j.hears(200, s::expired).outcome() == charge_outcome::done);
  }
  SECTION("scenario 7: the buyer paid a moment before") {
    auto paid = state_is(s::authorised);
    paid.report.ref.payment = "pi_1";
    CHECK(j.gets(fault_is(call_fault::invalid)).gets(paid).acts());
    CHECK(j.request().step == charge_step::cancel);
    CHECK(j.request().found == s::authorised);
    CHECK(j.request().details.ref == provider_ref{"cs_1", "pi_1"});
    CHECK(j.hears(200, s::voided).outcome() == charge_outcome::done);
  }
  SECTION("the refusal is stored, and the page is still open") {
    CHECK(j.gets(fault_is(call_fault::invalid)).hears(200, s::open).settled().fault == call_fault::stored_error);
  }
  SECTION("what is left of a capture is refunded") {
    CHECK(j.hears(0).gets(captured_with(1'000)).request().step == charge_step::refund);
    CHECK(j.request().amount == 4'000);
  }
}

TEST_CASE("charge_course: a page whose id was never logged needs no cancel", "[domain][charge]") {
  auto c = charge_of(charge_step::cancel);
  c.details->ref = {};
  CHECK(journey{c}.outcome() == charge_outcome::done);
  CHECK(journey{c}.settled().payment == s::expired);
}

TEST_CASE("charge_course: a refund never asks for more than is left", "[domain][charge]") {
  CHECK(journey{refund_of(2'000)}.asks());
  auto part = journey{refund_of(2'000)}.gets(captured_with(1'000)).request();
  CHECK((part.amount == 2'000 && part.is_partial && !part.inquire));
  auto rest = journey{refund_of(5'000, true)}.gets(captured_with(2'000)).request();
  CHECK((rest.amount == 3'000 && !rest.is_partial));
  auto too_much = journey{refund_of(4'000)}.gets(captured_with(2'000)).settled();
  CHECK(too_much.outcome == charge_outcome::refused);
  CHECK(too_much.reason == refund_exceeds_rest);
  auto nothing_left = journey{refund_of(5'000, true)}.gets(captured_with(5'000)).settled();
  CHECK(nothing_left.outcome == charge_outcome::done);
  CHECK(nothing_left.report->refunds == std::vector<refund_report>{{"", 2, 0, refund_state::succeeded}});
  journey never_paid{refund_of(100)};
  CHECK(never_paid.until_settled({}, state_is(s::none)).empty());
  CHECK(never_paid.settled().reason == nothing_captured);
}

TEST_CASE("charge_course: a provider without partial refunds is asked only for everything that is left",
          "[domain][charge]") {
  auto refused = [](const charge& c) { return journey{c}.gets(captured_without_refunds()).settled().reason; };
  CHECK(refused(refund_of(2'000, false, payment_method::card)) == partial_refund_unsupported);
  // The other 2 000 belong to a refund that failed, and were perhaps paid in another way.
  CHECK(refused(refund_of(3'000, true, payment_method::card)) == partial_refund_unsupported);
  auto c = refund_of(5'000, true, payment_method::card);
  auto read = captured_without_refunds(3'000);
  if (GENERATE(false, true)) { // the session knows of the difference, and the read does not show it
    c.amount = 3'000;
    c.details->refunded_before = 2'000;
    read = captured_without_refunds();
  }
  journey j{c};
  CHECK(j.gets(read).acts());
  CHECK(j.request().amount == 3'000);
  CHECK_FALSE(j.request().is_partial);
  CHECK(j.hears(200, s::refunded).settled().report->refunds ==
        std::vector<refund_report>{{"", 2, 3'000, refund_state::succeeded}});
}

TEST_CASE("charge_course: a refund is recognised by its number, not by its amount", "[domain][charge]") {
  refund_report first{"re_1", 1, 1'000, refund_state::succeeded};
  journey j{refund_of(1'000)};
  CHECK(j.gets(captured_with(1'000, {first})).acts());
  CHECK(j.hears(0).asks());
  SECTION("accepted") {
    CHECK(j.gets(captured_with(2'000, {first, {"re_2", 2, 1'000, refund_state::pending}})).outcome() ==
          charge_outcome::done);
  }
  SECTION("failed") {
    j.gets(captured_with(1'000, {first, {"re_2", 2, 1'000, refund_state::failed, "DECLINED"}}));
    CHECK(j.outcome() == charge_outcome::refused);
    CHECK(j.settled().reason == "DECLINED");
  }
  SECTION("not arrived") {
    CHECK(j.gets(captured_with(1'000, {first})).acts());
    CHECK(j.request().details == *refund_of(1'000).details);
  }
}

TEST_CASE("charge_course: a refund that met a stored error is uncertain, and gets no new key", "[domain][charge]") {
  for (auto [amount, method, fault] : {std::tuple{2'000, payment_method::redirect, call_fault::stored_error},
                                       {5'000, payment_method::redirect, call_fault::stored_error},
                                       {2'000, payment_method::card, call_fault::stored_error},
                                       {5'000, payment_method::card, call_fault::none}}) {
    journey j{refund_of(amount, false, method)};
    for (const auto& sent : j.until_settled(fault_is(call_fault::stored_error), captured_with(0)))
      CHECK(sent.details.generation == 0);
    CHECK(j.outcome() == charge_outcome::unknown);
    CHECK(j.settled().fault == fault);
  }
}

TEST_CASE("charge_course: a whole refund is not sent again when an earlier refund fails meanwhile",
          "[domain][charge]") {
  refund_report failed{"re_1", 1, 2'000, refund_state::failed};
  journey j{refund_of(3'000, true, payment_method::card)};
  CHECK_FALSE(j.gets(captured_with(2'000)).request().is_partial);
  CHECK(j.hears(0).asks());
  SECTION("it arrived") {
    CHECK(j.gets(captured_with(3'000, {failed})).outcome() == charge_outcome::unknown);
    CHECK(j.settled().fault == call_fault::stored_error);
  }
  SECTION("it has not arrived, but still can") {
    CHECK(j.gets(captured_with(0, {failed})).outcome() == charge_outcome::unknown);
    CHECK(j.settled().fault == call_fault::stored_error);
  }
  SECTION("it has not arrived, and nothing has failed") {
    CHECK(j.gets(captured_with(2'000, {{"re_1", 1, 2'000, refund_state::pending}})).acts());
  }
}

TEST_CASE("charge_course: a partial refund that failed is not retried as a whole one", "[domain][charge]") {
  journey j{refund_of(3'000, false, payment_method::card)};
  CHECK(j.gets(captured_with(0)).request().is_partial);
  CHECK(j.gets(fault_is(call_fault::stored_error)).asks());
  auto read = captured_with(2'000, {{"re_1", 1, 2'000, refund_state::pending}});
  for (const auto& sent : j.gets(read).until_settled(fault_is(call_fault::stored_error), read))
    CHECK(sent.is_partial);
  CHECK(j.outcome() == charge_outcome::unknown);
  CHECK(j.settled().fault == call_fault::stored_error);
}

// The last 3 000 went out without a number. A duplicate of that call arrived after the first refund had failed, and paid 2 000.
TEST_CASE("charge_course: the refund of the rest has a number if an earlier refund can still fail",
          "[domain][charge]") {
  auto earlier = GENERATE(refund_state::pending, refund_state::succeeded);
  bool is_resumed = GENERATE(false, true);
  journey j{refund_of(3'000, true, payment_method::card), is_resumed};
  refund_report first{"re_1", 1, 2'000, earlier};
  auto sent = j.gets(captured_with(2'000, {first})).request();
  CHECK((sent.is_partial && sent.amount == 3'000 && sent.details.refund_number == 2));
  CHECK(j.hears(0).asks());
  first.state = refund_state::failed;
  SECTION("it arrived") {
    CHECK(j.gets(captured_with(3'000, {first, {"re_2", 2, 3'000, refund_state::succeeded}})).outcome() ==
          charge_outcome::done);
  }
  SECTION("it is sent again as it was") {
    auto again = j.gets(captured_with(0, {first})).request();
    CHECK((again.is_partial && again.amount == 3'000 && again.details == sent.details));
  }
}

TEST_CASE("charge_course: a refund listed from the dashboard is not taken for a whole refund", "[domain][charge]") {
  auto rest = refund_of(3'000, true, payment_method::card);
  rest.details->refunded_before = 2'000;
  refund_report first{"re_1", 1, 2'000, refund_state::succeeded};
  auto amount_with = [&](const std::vector<refund_report>& listed) {
    return journey{rest}
        .gets(captured_with(5'000, listed))
        .settled()
        .report.value_or(payment_report{})
        .refunds.back()
        .amount;
  };
  CHECK(amount_with({first}) == 3'000);
  CHECK(amount_with({first, {"re_9", 0, 3'000, refund_state::succeeded}}) == 0);
}

TEST_CASE("charge_course: a deferred refund is retried, and a partial one keeps its key", "[domain][charge]") {
  auto deferred = fault_is(call_fault::busy, "TRY_LATER");
  deferred.may_be_replayed = true;
  journey j{refund_of(2'000)};
  SECTION("until it is paid") {
    for (int call = 0; call < 4; ++call) {
      REQUIRE(j.asks());
      REQUIRE(j.gets(captured_with(0)).acts());
      CHECK(j.request().details.generation == 0);
      j.gets(deferred);
    }
    j.gets(captured_with(2'000, {{"re_1", 2, 2'000, refund_state::succeeded}}));
    CHECK(j.outcome() == charge_outcome::done);
  }
  SECTION("but not forever") {
    CHECK(j.until_settled(deferred, captured_with(0)).size() == 90);
    CHECK(j.outcome() == charge_outcome::refused);
    CHECK(j.settled().fault == call_fault::invalid);
    CHECK(j.settled().reason == "TRY_LATER");
  }
}

TEST_CASE("charge_course: only a certain refusal ends a refund", "[domain][charge]") {
  journey rejected{refund_of(2'000)};
  CHECK(rejected.until_settled(fault_is(call_fault::invalid, "CHARGE_DISPUTED"), captured_with(0)).size() == 1);
  CHECK(rejected.outcome() == charge_outcome::refused);
  CHECK(rejected.settled().reason == "CHARGE_DISPUTED");
  auto c = refund_of(5'000, true, payment_method::card);
  CHECK(journey{c}.hears(200, s::captured).hears(402, s::captured).outcome() == charge_outcome::refused);
  journey running{c};
  running.until_settled({409, s::captured, {}, {}}, state_is(s::captured));
  CHECK(running.outcome() == charge_outcome::unknown);
}

TEST_CASE("charge_course: without Retry-After, charges back off, each by its own waits", "[domain][charge]") {
  auto waits_of = [](std::uint8_t reservation) {
    auto c = charge_of(charge_step::capture);
    c.reservation.bytes[10] = reservation;
    journey j{c};
    std::vector<milliseconds> waits;
    while (j.gets(fault_is(call_fault::busy)).acts())
      waits.push_back(j.next.wait);
    CHECK(j.settled().fault == call_fault::busy);
    return waits;
  };
  auto waits = waits_of(1);
  REQUIRE(waits.size() > 10);
  CHECK((waits.front() >= 200ms && waits.front() <= 400ms));
  CHECK((waits.back() >= 2s && waits.back() <= 4s));
  CHECK(waits == waits_of(1));
  CHECK(waits != waits_of(2));
}

TEST_CASE("charge_course: time in the call budget's queue is kept apart", "[domain][charge]") {
  auto busy = fault_is(call_fault::busy);
  busy.queued = 2s;
  auto done = state_is(s::captured);
  done.queued = 300ms;
  journey j{charge_of(charge_step::capture)};
  auto backed_off = j.gets(busy).next.wait;
  CHECK(j.gets(done).queued() == 2'300ms + backed_off);
  // A card provider that sends callers away is slow.
  CHECK(journey{charge_of(charge_step::capture, payment_method::card)}.hears(429, std::nullopt, 1s).queued() == 0ms);
}

} // namespace charge_course_test
