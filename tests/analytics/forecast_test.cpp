// The forecast in cases that can be worked out by hand.
#include "analytics/recorded_timeline.hpp"
#include "services/analytics/analytics_json.hpp"
#include "services/analytics/forecast_inputs.hpp"

namespace forecast_test {

using namespace sluice;
using namespace sluice::test;
using namespace std::chrono_literals;
using analytics::forecast_basis;
using analytics::sell_out_outlook;

namespace {

/// 3 000 people joined before the opening. One is admitted each second, and leaves 30 seconds later with two seats.
struct steady_sale {
  static constexpr wall_time opening = wall_time_from_ms(1'800'000'000'000);

  steady_sale() {
    sale.phase = event_phase::queueing;
    sale.configured_rate = sale.admission.users_per_minute = 60;
    sale.admission.max_active_users = 100;
    sale.sells = true;
    sale.opens_at = opening;
    for (std::uint32_t n = 1; n <= 3'000; ++n)
      timeline.add(++index, opening - (n <= 1'000 ? 1h : 1min), {user_joined{{n}, "u"}});
  }

  void run(std::uint32_t seconds) {
    for (std::uint32_t n = 1; n <= seconds; ++n) {
      now = opening + std::chrono::seconds{n};
      std::vector<fact> entry{users_admitted{{{n}}}};
      if (n > 20)
        entry.emplace_back(stock_moved{{1}, {}, stock_move::held, {}, 2});
      if (n > 30) {
        entry.emplace_back(reservation_moved{{}, {}, "u", reservation_state::confirmed, 2, 100, {}});
        entry.emplace_back(ticket_ended{{n - 30}, ticket_state::completed});
      }
      timeline.add(++index, now, std::move(entry));
    }
    auto sums = timeline.read().head().sums;
    sale.waiting = static_cast<std::uint32_t>(sums.now().waiting);
    sale.active = static_cast<std::uint32_t>(sums.now().active);
    sale.stock = {static_cast<std::uint32_t>(4'000 - sums.taken), static_cast<std::uint32_t>(sums.now().held),
                  static_cast<std::uint32_t>(sums.sold), 0};
  }

  analytics::sale_forecast ask(const rpc::forecast_request& asked = {}) {
    return analytics::forecast_of(sale, timeline.read(), earlier, asked, now);
  }

  double wait(const rpc::forecast_request& asked = {}) {
    return static_cast<double>(ask(asked).wait.likely.value().count());
  }

  double sell_out(const rpc::forecast_request& asked = {}) {
    auto f = ask(asked);
    return std::chrono::duration<double>{f.sell_out.likely.value() - f.start}.count();
  }

  recorded_timeline timeline;
  views::sale_state sale;
  std::vector<analytics::sale_profile> earlier;
  log_index index = 0;
  wall_time now = opening;
};

Approx near(double value) {
  return Approx(value).epsilon(0.07);
}

} // namespace

TEST_CASE_METHOD(steady_sale, "forecast: a steady sale goes on, or follows other settings", "[analytics][forecast]") {
  run(600);
  auto f = ask();
  CHECK(f.basis == forecast_basis::this_sale);
  CHECK(f.visit_seconds == near(30));
  CHECK(f.seats_per_visit == near(2));
  CHECK(wait() == near(2'400));
  CHECK(sell_out() == near(1'420));
  CHECK(f.sells_out_first);
  CHECK((f.wait.low < f.wait.likely && f.wait.likely < f.wait.high));
  CHECK((f.sell_out.low < f.sell_out.likely && f.sell_out.likely < f.sell_out.high));

  CHECK(wait({.event = {}, .rate = 120}) == near(1'200));
  CHECK(wait({.event = {}, .rate = 6'000}) == near(2'330 * 30 / 100.0));
  CHECK(wait({.event = {}, .max_active = 15}) == near(4'800));
  CHECK(sell_out({.event = {}, .stock = 2'000}) == near(420));
  CHECK(ask({.event = {}, .stock = 1'000}).outlook == sell_out_outlook::reached);
  CHECK(ask({.event = {}, .stock = 6'200}).outlook == sell_out_outlook::possible);
  CHECK(ask({.event = {}, .stock = 20'000}).outlook == sell_out_outlook::unlikely);

  SECTION("the payment account limits a higher rate") {
    sale.provider_rate = 90;
    CHECK(ask({.event = {}, .rate = 600}).is_rate_lowered);
    CHECK(wait({.event = {}, .rate = 600}) == near(1'600));
  }
  SECTION("the sale closes first") {
    sale.closes_at = now + 5min;
    CHECK(ask().outlook == sell_out_outlook::unlikely);
    CHECK_FALSE(ask().wait.likely);
  }
  SECTION("without a queue, everybody enters at once") {
    sale.admission.mode = admission_mode::off;
    CHECK(wait() <= 1);
    CHECK(sell_out() < 60);
  }
  SECTION("a queue in front of another site does not sell out") {
    sale.sells = false;
    sale.stock = {};
    CHECK(wait() == near(2'400));
    CHECK_FALSE(ask().sells_out_first);
    CHECK_THAT(analytics::forecast_json({}, sale, ask(), now), !Catch::Contains("sellOut"));
  }
  SECTION("closed") {
    sale.phase = event_phase::closed;
    CHECK_THAT(analytics::forecast_json({}, sale, ask(), now), Catch::Contains(R"("status":"CLOSED")"));
  }
}

TEST_CASE_METHOD(steady_sale, "forecast: with too little data it gives only the settings' bounds",
                 "[analytics][forecast]") {
  run(50);
  auto f = ask();
  CHECK(f.basis == forecast_basis::none);
  CHECK(f.visits == 20);
  CHECK(f.wait.low == 2'949s);
  CHECK_FALSE(f.wait.likely);
  CHECK(f.wait.high > 29 * 600s);
  CHECK(f.outlook == sell_out_outlook::unknown);
  CHECK_THAT(analytics::forecast_json({}, sale, f, now), Catch::Contains(R"("status":"TOO_LITTLE_DATA")"));
  sale.gate = gate_mode::renewed;
  CHECK_FALSE(ask().wait.high);
  sale.admission.max_visit_seconds = 1'800;
  CHECK(ask().wait.high > 29 * (1'800s + 120s)); // each turn may be claimed at the last moment
  sale.has_lanes = true;
  CHECK_FALSE(ask().wait.high);
}

TEST_CASE("forecast: before the opening, the pre-queue grows as those of earlier sales did", "[analytics][forecast]") {
  steady_sale before;
  before.run(600);
  steady_sale coming;
  coming.now -= 30min;
  coming.sale.phase = event_phase::prequeue;
  coming.sale.waiting = 400;
  coming.sale.stock.available = 1'000;
  auto alone = coming.ask();
  CHECK(alone.basis == forecast_basis::none);
  CHECK(alone.queue.low == 400);
  CHECK(alone.wait.low == 399s);
  CHECK_FALSE((alone.queue.likely || alone.wait.high));

  coming.earlier = {analytics::profile_of(before.timeline.read(), before.now, false, 30min)};
  auto f = coming.ask();
  CHECK(f.basis == forecast_basis::earlier_sales);
  CHECK(f.start == steady_sale::opening);
  CHECK(f.queue.likely == 1'200);
  CHECK(coming.wait() == near(1'200));
  CHECK(coming.sell_out() == near(520));

  coming.sale.waiting = 0;
  CHECK(static_cast<double>(coming.ask().queue.likely.value()) == near(3'000));
}

TEST_CASE("forecast: the box office's seats are sold, but say nothing about visitors", "[analytics][forecast]") {
  steady_sale s;
  s.run(300);
  auto before = s.timeline.read().head().sums;
  reservation_moved guests{{}, {}, "guest", reservation_state::confirmed, 900, 0, {}};
  guests.box_office.emplace();
  s.timeline.add(++s.index, s.now, {stock_moved{{1}, {}, stock_move::held, {}, 900}, guests});
  auto after = s.timeline.read().head().sums;
  CHECK(after.sold == before.sold + 900);
  CHECK((after.purchases == before.purchases && after.holds == before.holds));
  CHECK(s.ask().seats_per_visit == near(2));
}

TEST_CASE("forecast: visits that are still open count towards their length", "[analytics][forecast]") {
  std::vector<analytics::visit_bin> table;
  analytics::bin_for(table, 10s) = {50, 500'000, 0, 0};
  analytics::bin_for(table, 100s) = {0, 0, 50, 5'000'000};
  auto curve = analytics::survival_of(table);
  curve.limit = 600;
  CHECK(curve.at(50) == Approx(0.5));
  CHECK(curve.summary().mean > 55);
}

} // namespace forecast_test
