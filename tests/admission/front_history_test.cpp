#include "services/admission/front_history.hpp"

#include <catch2/catch.hpp>

namespace front_history_test {

using namespace sluice;
using namespace std::chrono_literals;

namespace {

struct watched_queue {
  explicit watched_queue(std::uint32_t people) {
    update.phase = domain::event_phase::queueing;
    update.admission.away_after_seconds = 5;
    update.last_ticket = {people};
    update.waiting = people;
  }

  void pass(std::chrono::seconds time) {
    for (auto until = now + time; now < until; now += 1s) {
      board.apply(++version, update, {}, now);
      exempt = history.update(now, board);
    }
  }

  domain::board_update update;
  views::serving_board board;
  admission::front_history history;
  admission::heartbeat_exemption exempt;
  log_index version = 0;
  steady_time now{};
};

} // namespace

TEST_CASE("presence: in a small queue, everybody must send heartbeats", "[admission]") {
  watched_queue q{4'999};
  q.pass(1s);
  CHECK_FALSE(q.exempt.covers(0, {4'999}, 5s));
}

TEST_CASE("presence: somebody who was far back gets time to notice that this has ended", "[admission]") {
  watched_queue q{20'000};
  q.pass(25s);
  CHECK(q.exempt.covers(0, {1}, 300s)); // a new leader does not know the past
  q.pass(20s);
  CHECK_FALSE(q.exempt.covers(0, {1'000}, 5s));
  REQUIRE(views::far_back_terms_of(q.board, {10'000}));

  SECTION("the rate is raised") {
    q.update.admission.users_per_minute = 6'000;
  }
  SECTION("most people leave") {
    for (std::uint32_t t = 1; t <= 20'000; ++t)
      if (t % 5 != 0)
        q.update.gone.push_back({t});
    q.update.waiting = 4'000;
  }
  q.pass(25s);
  CHECK_FALSE(views::far_back_terms_of(q.board, {10'000}));
  CHECK(q.exempt.covers(0, {10'000}, 400s));
  q.pass(10s);
  CHECK_FALSE(q.exempt.covers(0, {10'000}, 5s));
}

TEST_CASE("presence: far back, a missed read counts, unless a lost node may have answered it", "[admission]") {
  watched_queue q{20'000};
  q.pass(6min); // hidden pages read their entries only since `awayAfterSeconds` was set
  CHECK(q.exempt.covers(0, {10'000}, 10min));
  q.pass(2min);
  CHECK_FALSE(q.exempt.covers(0, {10'000}, 10min));
  q.exempt.may_lack_requests = true;
  CHECK(q.exempt.covers(0, {10'000}, 10min));
}

} // namespace front_history_test
