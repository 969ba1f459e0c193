// The timeline against a naive model and against the state machines.
#include "analytics/recorded_timeline.hpp"
#include "services/analytics/analytics_json.hpp"
#include "services/analytics/timeline_writer.hpp"
#include "support/listed_sale.hpp"
#include "support/paid_sale.hpp"
#include "support/property.hpp"

namespace timeline_test {

using namespace sluice;
using namespace sluice::test;
using namespace std::chrono_literals;
using analytics::levels;
using analytics::time_grid;

namespace {

constexpr wall_time start = wall_time_from_ms(1'800'000'000'000);

struct queue_entry {
  wall_time at;
  fact what;
  levels after;
  std::int64_t joined = 0;
};

/// Bursts with pauses of seconds to days between them.
std::vector<queue_entry> random_queue(rng& dice) {
  std::vector<queue_entry> log;
  std::vector<ticket_number> waiting;
  std::vector<ticket_number> inside;
  auto pick = [&](std::vector<ticket_number>& from) {
    std::swap(from[below(dice, from.size())], from.back());
    auto picked = from.back();
    from.pop_back();
    return picked;
  };
  auto at = start;
  for (std::uint32_t joined = 0; log.size() < 600;) {
    at += milliseconds{below(dice, chance(dice, 1) ? 400'000'000 : chance(dice, 10) ? 300'000 : 2'000)};
    fact what;
    if (waiting.empty() || chance(dice, 45))
      what = user_joined{waiting.emplace_back(ticket_number{3 * ++joined}), "u"};
    else if (chance(dice, 55))
      what = users_admitted{{inside.emplace_back(pick(waiting))}};
    else
      what = ticket_ended{pick(inside.empty() || chance(dice, 30) ? waiting : inside), ticket_state::expired};
    log.push_back({at, what, {std::ssize(waiting), std::ssize(inside), 0}, joined});
  }
  return log;
}

void check_against(const std::vector<queue_entry>& log, const analytics::timeline_series& series) {
  REQUIRE(std::ssize(series.steps) == series.grid.steps);
  REQUIRE(series.grid.steps <= time_grid::steps_max);
  auto next = log.begin();
  queue_entry last{};
  for (; next != log.end() && next->at < series.grid.from; ++next)
    last = *next;
  CHECK(series.before.joined == last.joined);
  auto end = series.grid.from;
  for (const auto& step : series.steps) {
    auto peak = last.after;
    for (end += series.grid.step; next != log.end() && next->at < end; ++next) {
      last = *next;
      peak.raise_to(last.after);
    }
    REQUIRE((step.peak == peak && step.sums.joined == last.joined && step.sums.now() == last.after));
  }
}

void check_totals(recorded_timeline& timeline, group& sale) {
  timeline.take(sale);
  auto sums = timeline.read().head().sums;
  const auto& head = sale.the_event().head();
  std::int64_t held = 0;
  for (const auto& [block, counts] : head.stock.blocks)
    held += counts.held + counts.confirmed;
  CHECK(sums.sold == static_cast<std::int64_t>(head.sales.sold));
  CHECK(sums.revenue == head.sales.revenue);
  CHECK(sums.taken == held);
}

} // namespace

TEST_CASE("timeline: any range and step agree with a recount, however the records were batched", "[analytics]") {
  for (std::uint64_t seed = 1; seed <= 8; ++seed) {
    INFO("seed " << seed);
    rng dice{seed};
    auto log = random_queue(dice);
    recorded_timeline in_batches;
    recorded_timeline at_once;
    for (std::size_t i = 0; i < log.size(); ++i) {
      in_batches.add(i + 1, log[i].at, {log[i].what});
      at_once.add(i + 1, log[i].at, {log[i].what});
      if (chance(dice, 20))
        in_batches.flush();
    }
    CHECK(in_batches.contents() == at_once.contents());
    auto timeline = in_batches.read();
    check_against(log, timeline.series(time_grid::over(start, log.back().at)));
    for (auto length : {100s, 2'000s, 20'000s, 200'000s, 20'000'000s}) {
      auto from = log[below(dice, log.size())].at - length / 2;
      check_against(log, timeline.series(time_grid::over(from, from + length)));
    }
  }
}

TEST_CASE("timeline: the step grows with the range, and is round", "[analytics]") {
  CHECK(time_grid::over(start, start + 30min).step == 10s);
  CHECK(time_grid::over(start, start + 30min, 45s).step == 60s);
  CHECK(time_grid::over(start, start + 21 * 24h).step == 3h);
  for (auto first : {wall_time_from_ms(-5'000'000'000), start - 1'000 * 24h, start}) {
    auto grid = time_grid::over(first, start);
    CHECK(grid.steps <= time_grid::steps_max);
    CHECK(grid.end() > start);
  }
}

TEST_CASE("timeline: by default it covers the sale, and stops once that is over", "[analytics]") {
  analytics::timeline_head head;
  head.first = start;
  head.latest = start + 10min;
  auto now = start + 100h;
  auto whole = analytics::grid_for({}, head, true, now);
  CHECK(whole.from == start - 10s);
  CHECK(whole.end() == start + 11min + 10s);
  CHECK(analytics::grid_for({}, head, false, now).end() > now);
  CHECK(analytics::grid_for({.event = {}, .last = 15min}, head, true, now).from == now - 15min);
  CHECK(analytics::grid_for({.event = {}, .from = start, .to = start + 1min}, head, true, now).steps == 6);
  CHECK(analytics::grid_for({.event = {}, .from = now + 1h}, head, true, now).steps == 1);
}

TEST_CASE("timeline: what happened while the clock was far ahead is shown at the correction", "[analytics]") {
  bool flushes = GENERATE(false, true);
  recorded_timeline timeline;
  std::uint32_t n = 0;
  for (auto at : {start, start + 9'000h, start + 9'002h, start + 9'004h, start + 25s, start + 35s}) {
    ++n;
    timeline.add(n, at, {user_joined{{n}, "u"}});
    if (flushes)
      timeline.flush();
  }
  auto read = timeline.read();
  std::vector<std::int64_t> waiting;
  for (const auto& step : read.series(time_grid::over(start, start + 39s)).steps)
    waiting.push_back(step.peak.waiting);
  CHECK(waiting == std::vector<std::int64_t>{1, 1, 5, 6});
  CHECK(read.head().latest == start + 35s);
  ++n;
  timeline.add(n, start + 9'010h, {user_joined{{n}, "u"}});
  CHECK(timeline.read().totals_before(start + 9'003h).joined == 6);
}

TEST_CASE("timeline: a recount after a move replaces a partition's part, and later records count once", "[analytics]") {
  rng dice{9};
  auto log = random_queue(dice);
  recorded_timeline stayed;
  recorded_timeline moved;
  analytics::timeline_writer recount{group::number, log_index{77}};
  for (std::size_t i = 0; i < log.size(); ++i) {
    stayed.add(i + 1, log[i].at, {log[i].what});
    if (i < 500)
      recount.take(i + 1, log[i].at, log[i].what);
    if (i == 450) { // the follower is behind the recount
      moved.flush();
    } else if (i == 500) {
      moved.edit([&](indexing::batch& out) { recount.write_to(out); });
    }
    if (i >= 300)
      moved.add(i + 1, log[i].at, {log[i].what});
  }
  auto head = moved.read().head();
  CHECK(std::exchange(head.stay, 0) == 77);
  CHECK(head == stayed.read().head());
  CHECK(moved.contents().size() == stayed.contents().size());
  check_against(log, moved.read().series(time_grid::over(start, log.back().at)));
}

TEST_CASE("timeline: a deleted event leaves nothing, also if retention removed its first records", "[analytics]") {
  rng dice{10};
  auto log = random_queue(dice);
  recorded_timeline timeline;
  for (auto i = GENERATE(std::size_t{0}, std::size_t{400}); i < log.size(); ++i)
    timeline.add(i + 1, log[i].at, {log[i].what});
  CHECK_FALSE(timeline.contents().empty());
  timeline.add(1'000, log.back().at + 1h, {user_joined{{9'000}, "u"}, event_changed{"removed", 0, 0, "admin"}});
  CHECK(timeline.contents().empty());
}

TEST_CASE("timeline: a cancellation leaves the totals once, at either feature level", "[analytics]") {
  paid_sale sale{"", GENERATE(4u, 5u)};
  recorded_timeline timeline;
  sale.pay("alice", sale.alice_visit, 1, 1);
  sale.settle("alice", charge_step::authorise, charge_outcome::done);
  check_totals(timeline, sale);
  CHECK(timeline.read().head().sums.now().held == 4);
  sale.settle("alice", charge_step::capture, charge_outcome::done);
  check_totals(timeline, sale);
  CHECK(sale.head().sales.sold == 4);
  sale.run(sale.alice, cancel_reservation{sale.first, true});
  check_totals(timeline, sale);
  sale.settle("alice", charge_step::refund, charge_outcome::done);
  check_totals(timeline, sale);
  CHECK(sale.head().sales.sold == 0);
  CHECK(timeline.read().head().sums.purchases == 1);
}

TEST_CASE("timeline: a refused capture is a failed payment, and its seats are held again", "[analytics]") {
  paid_sale sale{""};
  recorded_timeline timeline;
  sale.pay("alice", sale.alice_visit, 1, 1);
  sale.settle("alice", charge_step::authorise, charge_outcome::done);
  sale.settle("alice", charge_step::capture, charge_outcome::refused);
  check_totals(timeline, sale);
  auto sums = timeline.read().head().sums;
  CHECK(sums.payment_failures == 1);
  CHECK(sums.now().held == 4);
}

TEST_CASE("timeline: hosted checkout and partial refunds", "[analytics]") {
  paid_sale sale;
  recorded_timeline timeline;
  sale.buy();
  check_totals(timeline, sale);
  sale.get<reservation_reply>(sale.alice, refund_reservation{sale.first, "one seat", {group::seats(1, {0})}});
  sale.accept_refund();
  sale.get<reservation_reply>(sale.alice, refund_reservation{sale.first, "goodwill", {}, 500});
  check_totals(timeline, sale);
  CHECK(timeline.read().head().sums.revenue == 14'500);
}

TEST_CASE("timeline: an exchange changes seats and revenue, and is no new hold", "[analytics]") {
  listed_sale sale;
  sale.apply();
  recorded_timeline timeline;
  auto id = sale.buys("ann", {group::seats(1, {0, 1}), group::seats(2, {5})});
  check_totals(timeline, sale);
  sale.get<reservation_reply>(sale.session_of("ann"), sale.swap(id, {group::seats(1, {1})}, {group::seats(2, {0, 1})}));
  check_totals(timeline, sale);
  auto sums = timeline.read().head().sums;
  CHECK(sums.sold == 4);
  CHECK(sums.holds == 1);
}

} // namespace timeline_test
