// The payment desk: what it calls, when it tries again, and that it asks where it does not know.
#include "actors/payments/payment_desk.hpp"
#include "formats/codec/message.hpp"

#include <caf/scheduler/test_coordinator.hpp>

#include <catch2/catch.hpp>

#include <optional>
#include <vector>

namespace payment_desk_test {

using namespace sluice;
using namespace std::chrono_literals;
using domain::charge_outcome;
using domain::charge_step;
using domain::payment_state;
using domain::provider_answer;

namespace {

/// Keeps the calls; the test answers them.
class patient_provider final : public actors::provider_port {
public:
  struct call_made {
    actors::provider_request request;
    std::function<void(provider_answer)> done;
  };

  std::vector<call_made> calls;

  void call(actors::provider_request request, std::function<void(provider_answer)> done) override {
    calls.push_back({std::move(request), std::move(done)});
  }
};

class desk {
public:
  patient_provider provider;
  actors::desk_figures figures;
  std::vector<domain::charge_settled> settled;
  std::optional<domain::charge_details> details; // of the charges that are started

  explicit desk(actors::desk_settings settings = {}) : settings_{settings} {
    config_.set("scheduler.policy", caf::atom("testing"));
    system_ = std::make_unique<caf::actor_system>(config_);
    self_ = system_->spawn(
        actors::payment_desk, &provider,
        [this](const partition::effect_origin&, const entity_ref&, const domain::charge_settled& outcome) {
          settled.push_back(outcome);
        },
        settings_, &figures);
  }

  ~desk() {
    caf::anon_send(self_, actors::stop_desk{});
    self_ = actors::payment_desk_actor{};
    run();
    system_.reset();
  }

  void start(charge_step step, std::uint8_t reservation = 1, partition_id partition = {0}, std::uint32_t attempt = 1) {
    domain::charge c;
    c.attempt = attempt;
    c.reservation.bytes[19] = reservation;
    c.step = step;
    c.amount = 5'000;
    c.currency = "KRW";
    c.details = details;
    auto effects = std::make_shared<std::vector<partition::effect_out>>();
    effects->push_back({entity_ref::of_session({1}, "alice"), "key", codec::encode(c), {partition, 1}});
    caf::anon_send(self_, actors::start_charges{effects});
    run();
  }

  void leave(std::vector<event_number> groups = {}) {
    caf::anon_send(self_, actors::leave_charges{partition_id{0}, std::move(groups)});
    run();
  }

  void answer(std::size_t call, provider_answer result) {
    provider.calls.at(call).done(std::move(result));
    run();
  }

  void pass(std::chrono::milliseconds time) {
    scheduler().advance_time(time);
    run();
  }

  std::size_t inquiries() const {
    return static_cast<std::size_t>(
        std::count_if(provider.calls.begin(), provider.calls.end(), [](const auto& c) { return c.request.inquire; }));
  }

private:
  caf::scheduler::test_coordinator& scheduler() {
    return dynamic_cast<caf::scheduler::test_coordinator&>(system_->scheduler());
  }

  void run() { scheduler().run(); }

  actors::desk_settings settings_;
  caf::actor_system_config config_;
  std::unique_ptr<caf::actor_system> system_;
  actors::payment_desk_actor self_;
};

} // namespace

TEST_CASE("payment_desk: a clear answer is settled at once", "[actors]") {
  desk d;
  d.start(charge_step::authorise);
  REQUIRE(d.provider.calls.size() == 1);
  CHECK(d.provider.calls[0].request.amount == 5'000);
  SECTION("done") {
    d.answer(0, {200, payment_state::authorised, {}, {}});
    REQUIRE(d.settled.size() == 1);
    CHECK(d.settled[0].outcome == charge_outcome::done);
  }
  SECTION("refused, with the reason") {
    d.answer(0, {402, payment_state::declined, "card declined", {}});
    REQUIRE(d.settled.size() == 1);
    CHECK(d.settled[0].outcome == charge_outcome::refused);
    CHECK(d.settled[0].reason == "card declined");
  }
}

TEST_CASE("payment_desk: what nobody knows is asked, never guessed", "[actors]") {
  desk d;
  d.start(charge_step::capture);
  d.answer(0, {});
  CHECK(d.settled.empty());
  d.pass(3s);
  REQUIRE(d.provider.calls.size() == 2);
  CHECK(d.provider.calls[1].request.inquire);
  SECTION("it had taken effect") {
    d.answer(1, {200, payment_state::captured, {}, {}});
    REQUIRE(d.settled.size() == 1);
    CHECK(d.settled[0].outcome == charge_outcome::done);
    CHECK(d.provider.calls.size() == 2); // and was not done twice
  }
  SECTION("it had not: done again under the same key") {
    d.answer(1, {200, payment_state::authorised, {}, {}});
    REQUIRE(d.provider.calls.size() == 3);
    CHECK_FALSE(d.provider.calls[2].request.inquire);
    CHECK(d.provider.calls[2].request.step == charge_step::capture);
  }
}

TEST_CASE("payment_desk: an effect whose answer is lost shows before the call ends", "[actors]") {
  desk d;
  d.start(charge_step::authorise);
  d.pass(3s);
  REQUIRE(d.provider.calls.size() == 2);
  CHECK(d.provider.calls[1].request.inquire);
  d.answer(1, {404, payment_state::none, {}, {}}); // a bank may think for a minute
  CHECK(d.settled.empty());
  d.pass(3s);
  REQUIRE(d.provider.calls.size() == 3);
  d.answer(2, {200, payment_state::authorised, {}, {}});
  REQUIRE(d.settled.size() == 1);
  CHECK(d.settled[0].outcome == charge_outcome::done);
  d.answer(0, {200, payment_state::authorised, {}, {}}); // after all
  d.pass(60s);
  CHECK(d.settled.size() == 1);
  CHECK(d.provider.calls.size() == 3);
}

TEST_CASE("payment_desk: tries are bounded, then the outcome is reported as unknown", "[actors]") {
  desk d;
  d.start(charge_step::authorise);
  for (std::size_t call = 0; d.settled.empty() && call < 100; ++call) {
    REQUIRE(d.provider.calls.size() == call + 1);
    d.answer(call, {});
    d.pass(3s);
  }
  REQUIRE(d.settled.size() == 1);
  CHECK(d.settled[0].outcome == charge_outcome::unknown);
  CHECK(d.provider.calls.size() <= 10);
}

// Found by simulation: a desk went on trying after its node had lost the lead, and the next one had given up and found
// nothing to void.
TEST_CASE("payment_desk: what another node goes on with is not tried again", "[actors]") {
  desk d;
  d.details.emplace();
  d.start(charge_step::authorise);
  SECTION("what the provider still says is told") {
    d.leave();
    d.answer(0, {200, payment_state::authorised, {}, {}});
    REQUIRE(d.settled.size() == 1);
    CHECK(d.settled[0].outcome == charge_outcome::done);
  }
  SECTION("that it says nothing is not") {
    d.leave();
    d.answer(0, {});
    d.pass(60s);
    CHECK(d.provider.calls.size() == 1);
    CHECK(d.settled.empty());
  }
  SECTION("nor that it refused the key, since the next leader's call may get through") {
    provider_answer refusal{401, {}, {}, {}};
    refusal.fault = domain::call_fault::key_refused;
    d.leave();
    d.answer(0, refusal);
    CHECK(d.settled.empty());
  }
  SECTION("between two tries") {
    d.answer(0, {});
    d.leave();
    d.pass(60s);
    CHECK(d.provider.calls.size() == 1);
    CHECK(d.settled.empty());
  }
  SECTION("of an event that moves to another partition") {
    d.answer(0, {});
    d.leave({{1}});
    d.pass(60s);
    CHECK(d.provider.calls.size() == 1);
  }
  d.start(charge_step::authorise); // this node leads again
  CHECK(d.provider.calls.size() == 2);
  CHECK(d.figures.under_way == 1);
}

TEST_CASE("payment_desk: an event that moves takes nobody else's charges with it", "[actors]") {
  desk d;
  d.start(charge_step::authorise);
  d.answer(0, {});
  d.leave({{2}});
  d.pass(60s);
  CHECK(d.provider.calls.size() > 1);
}

// Found by simulation, in the simulation's own desk: the capture went with the call before it.
TEST_CASE("payment_desk: what an event that moved asks for again outlives the partition it left", "[actors]") {
  desk d;
  d.start(charge_step::authorise);
  d.start(charge_step::capture);
  d.leave({{1}}); // it moves, while the authorisation is on its way
  d.start(charge_step::capture, 1, {1});
  d.leave(); // another node leads where it was
  d.answer(0, {200, payment_state::authorised, {}, {}});
  REQUIRE(d.provider.calls.size() == 2);
  CHECK(d.provider.calls[1].request.step == charge_step::capture);
  d.answer(1, {200, payment_state::captured, {}, {}});
  CHECK(d.settled.size() == 2);
}

TEST_CASE("payment_desk: a cancel waits out the call before it, and asks first", "[actors]") {
  desk d;
  d.start(charge_step::cancel);
  CHECK(d.provider.calls.empty());
  d.pass(3s);
  REQUIRE(d.provider.calls.size() == 1);
  CHECK(d.provider.calls[0].request.inquire);
  d.answer(0, {404, payment_state::none, {}, {}});
  REQUIRE(d.provider.calls.size() == 2); // a provider may remember the void, and refuse what comes late
  CHECK(d.provider.calls[1].request.step == charge_step::cancel);
  d.answer(1, {409, payment_state::none, {}, {}});
  REQUIRE(d.settled.size() == 1); // nothing was taken yet
  CHECK(d.settled[0].outcome == charge_outcome::done);
  CHECK(d.settled[0].payment == payment_state::none);
}

TEST_CASE("payment_desk: the last attempt to void does not wait for those that it replaces", "[actors]") {
  desk d;
  for (std::uint32_t attempt = 1; attempt <= 100; ++attempt)
    d.start(charge_step::cancel, 1, {0}, attempt);
  d.pass(3s); // the first attempt had started, and gives way
  d.pass(3s);
  d.answer(0, {200, payment_state::voided, {}, {}});
  REQUIRE(d.settled.size() == 1);
  CHECK(d.settled[0].attempt == 100);
  CHECK(d.figures.under_way == 0);
}

TEST_CASE("payment_desk: steps of one reservation run one after the other", "[actors]") {
  desk d;
  d.start(charge_step::authorise);
  d.start(charge_step::capture);
  CHECK(d.provider.calls.size() == 1);
  d.answer(0, {200, payment_state::authorised, {}, {}});
  REQUIRE(d.provider.calls.size() == 2);
  CHECK(d.provider.calls[1].request.step == charge_step::capture);
}

TEST_CASE("payment_desk: a flood waits in line", "[actors]") {
  actors::desk_settings settings;
  settings.under_way_max = 3;
  desk d{settings};
  for (std::uint8_t n = 1; n <= 10; ++n)
    d.start(charge_step::authorise, n);
  CHECK(d.provider.calls.size() == 3);
  CHECK(d.figures.waiting == 7);
  for (std::size_t call = 0; call < 10; ++call)
    d.answer(call, {200, payment_state::authorised, {}, {}});
  CHECK(d.settled.size() == 10);
  CHECK(d.figures.under_way == 0);
}

TEST_CASE("payment_desk: a capture does not wait for the retries of a check", "[actors]") {
  desk d;
  d.details.emplace().method = domain::payment_method::redirect;
  d.details->ref.payment = "key1";
  d.start(charge_step::check);
  d.start(charge_step::capture);
  d.answer(0, {});
  REQUIRE(d.provider.calls.size() == 2);
  CHECK(d.provider.calls[1].request.step == charge_step::capture);
  CHECK(d.provider.calls[1].request.details == d.details);
  d.pass(60s);
  CHECK(d.inquiries() == 1); // a redirect payment gets no looks
  d.answer(1, {200, payment_state::captured, {}, {}});
  REQUIRE(d.settled.size() == 1);
  REQUIRE(d.settled[0].report);
  CHECK(d.settled[0].report->ref.payment == "key1");
}

TEST_CASE("payment_desk: a charge that needs no call is settled", "[actors]") {
  desk d;
  d.details.emplace().method = domain::payment_method::redirect;
  d.start(charge_step::cancel);
  CHECK(d.provider.calls.empty());
  REQUIRE(d.settled.size() == 1);
  CHECK(d.settled[0].outcome == charge_outcome::done);
  CHECK(d.figures.under_way == 0);
}

TEST_CASE("payment_desk: the wait for the call budget does not count as a slow provider", "[actors]") {
  desk d;
  d.figures.took_ms = 800;
  d.start(charge_step::capture);
  provider_answer late{200, payment_state::captured, {}, {}};
  late.queued = 1h;
  d.answer(0, late);
  CHECK(d.figures.took_ms == 700); // the average of eight steps, the last of which took no time
}

} // namespace payment_desk_test
