#include "platform/views/json/views.hpp"
#include "platform/views/serving_board.hpp"
#include "support/property.hpp"

#include <set>

namespace serving_board_test {

using namespace sluice;
using namespace sluice::views;

TEST_CASE("serving_board: positions are exact, whoever leaves", "[http][board][property]") {
  struct step {
    enum { more, gone, serve } what;

    std::uint32_t n;
  };

  test::check_sequences<step>(
      1, 200,
      [](test::rng& r) {
        std::vector<step> steps(80);
        for (auto& s : steps) {
          auto pick = test::below(r, 100);
          s.what = pick < 30 ? step::more : pick < 85 ? step::gone : step::serve;
          s.n = static_cast<std::uint32_t>(s.what == step::more ? test::below(r, 3'000) : test::below(r, 20'000));
        }
        return steps;
      },
      [](const std::vector<step>& steps) -> std::optional<std::string> {
        serving_board board;
        domain::board_update u;
        std::set<std::uint32_t> gone;
        log_index version = 0;
        for (const auto& s : steps) {
          u.gone.clear();
          switch (s.what) {
          case step::more:
            u.last_ticket.value += s.n;
            break;
          case step::gone:
            if (s.n <= u.now_serving.value || s.n > u.last_ticket.value)
              continue;
            u.gone.push_back({s.n});
            gone.insert(s.n);
            break;
          case step::serve:
            u.now_serving.value = std::max(u.now_serving.value, std::min(s.n, u.last_ticket.value));
            break;
          }
          board.apply(++version, u, {}, {});
          for (std::uint32_t t : {u.now_serving.value, u.now_serving.value + 1, u.now_serving.value + 4'095,
                                  u.last_ticket.value, s.n, s.n / 2, u.last_ticket.value + 1}) {
            if (t == 0)
              continue;
            auto known = board.users_ahead({t});
            bool waits = t > u.now_serving.value && t <= u.last_ticket.value && !gone.contains(t);
            if (known.has_value() != waits)
              return "ticket " + std::to_string(t) + " is " + (waits ? "waiting" : "not waiting");
            if (!waits)
              continue;
            std::uint32_t ahead = 0;
            for (auto i = u.now_serving.value + 1; i < t; ++i)
              ahead += !gone.contains(i);
            if (*known != ahead)
              return "ticket " + std::to_string(t) + " has " + std::to_string(ahead) + " ahead, not " +
                     std::to_string(*known);
          }
        }
        return std::nullopt;
      },
      [](const step& s) {
        return std::string{s.what == step::more   ? "join "
                           : s.what == step::gone ? "gone "
                                                  : "serve "} +
               std::to_string(s.n);
      });
}

TEST_CASE("serving_board: a late update of an old leader changes nothing, a new leader's full one everything",
          "[http][board]") {
  serving_board board;
  domain::board_update u;
  u.last_ticket = {10};
  u.waiting = 10;
  u.gone = {{3}};
  board.apply(100, u, {}, {});
  auto old = u;
  old.waiting = 7;
  old.gone = {};
  board.apply(99, old, {}, {});
  CHECK(board.figures().waiting == 10);
  u.full = true;
  u.gone = {{4}};
  board.apply(99, u, {}, {}); // held up on its way: whoever leads now has said more
  CHECK_FALSE(board.users_ahead({3}));
  board.apply(100, u, {}, {}); // a new leader knows all that was ever published
  CHECK(board.users_ahead({3}) == 2u);
  CHECK_FALSE(board.users_ahead({4}));
}

TEST_CASE("serving_board: admissions are counted for a minute", "[http][board]") {
  serving_board board;
  domain::board_update u;
  log_index version = 0;
  auto at = [&](int second, std::uint64_t admitted_in_all) {
    u.admitted_total = admitted_in_all;
    board.apply(++version, u, {}, std::chrono::steady_clock::time_point{std::chrono::seconds{second}});
  };
  at(100, 500);
  at(130, 530);
  at(159, 530);
  CHECK(board.admitted_last_minute() == 30);
  at(160, 530);
  CHECK(board.admitted_last_minute() == 0);
}

TEST_CASE("serving_board: if a leader reports no visits, the wait follows from the settings", "[http][board]") {
  serving_board board;
  domain::board_update u;
  u.phase = domain::event_phase::queueing;
  u.admission.users_per_minute = 60;
  u.admission.max_active_users = 100;
  u.admitted_total = u.active = 50;
  u.now_serving = {50};
  u.waiting = 4'000'000'000;
  u.last_ticket = {u.waiting + 50};
  board.apply(1, u, {}, {});
  auto wait_at = [&](std::uint32_t position) { return board.standing_of({50 + position}, {}, {}).value().wait; };
  CHECK_FALSE(wait_at(30).unknown);
  CHECK(wait_at(30).likely_seconds == Approx(30).margin(1));
  CHECK(wait_at(1'000).likely_seconds > 1'500); // the cap is slower than the rate
  CHECK(wait_at(u.waiting).unknown == unknown_wait::measuring);
  CHECK(wait_at(u.waiting).max_seconds == 7 * 24 * 60 * 60); // the most that is told
}

TEST_CASE("serving_board: who is near the front asks more often, and nobody in step with others", "[http][board]") {
  ticket_view v;
  auto asks_after = [&](domain::ticket_state state, std::uint32_t wait = 0) {
    v.state = state;
    v.wait.soonest_seconds = wait;
    return poll_after_ms(v);
  };
  using domain::ticket_state;
  CHECK(asks_after(ticket_state::admitted) == 5'000);
  CHECK(asks_after(ticket_state::active) == 5'000);
  CHECK(asks_after(ticket_state::expired) == 30'000);
  CHECK(asks_after(ticket_state::left) == 30'000);
  for (auto [wait, base] : {std::pair{0u, 1'000u}, {4u, 1'000u}, {40u, 10'000u}, {80u, 20'000u}, {9'999u, 20'000u}}) {
    std::set<std::uint32_t> times;
    for (v.ticket = {1}; v.ticket.value <= 100; ++v.ticket.value)
      times.insert(asks_after(ticket_state::waiting, wait));
    CHECK(*times.begin() >= base);
    CHECK(*times.rbegin() < base + base / 4);
    CHECK(times.size() > 50);
  }
}

TEST_CASE("wait estimates: pages round as connection/ticket.js does", "[views][wait]") {
  for (auto [seconds, minutes] :
       {std::pair{59u, 0u}, {60u, 1u}, {100u, 2u}, {1'199u, 20u}, {1'400u, 25u}, {7'800u, 135u}})
    CHECK(views::wait_estimate{.likely_seconds = seconds}.shown_minutes() == minutes);
}

} // namespace serving_board_test
