#include "platform/views/far_back.hpp"
#include "support/property.hpp"

#include <algorithm>

namespace far_back_test {

using namespace sluice;
using namespace sluice::views;

namespace {

domain::board_update queue_of(std::uint32_t people) {
  domain::board_update u;
  u.phase = domain::event_phase::queueing;
  u.last_ticket = {people};
  u.waiting = people;
  return u;
}

serving_board board_of(const domain::board_update& u, const sale_outline& outline = {}) {
  serving_board board;
  board.set_outline(outline);
  board.apply(1, u, {}, {});
  return board;
}

/// Two lanes, in which people have left or are away.
struct random_queue {
  explicit random_queue(std::uint64_t seed) {
    test::rng r{seed};
    auto leaving = test::below(r, 60);
    auto with_code = test::below(r, 40);
    update.now_serving = {static_cast<std::uint32_t>(test::below(r, 5'000))};
    update.servable = static_cast<std::uint32_t>(test::below(r, 10'000));
    for (ticket_number t{1}; t <= update.last_ticket; ++t.value) {
      std::uint32_t lane = test::below(r, 100) < with_code ? 1 : 0;
      bool is_away = test::below(r, 10) == 0;
      bool waits = test::below(r, 100) >= leaving && (lane > 0 || is_away || t > update.now_serving);
      if (!waits || lane > 0)
        update.gone.push_back(t);
      if (waits)
        add(t, lane, is_away);
    }
    update.waiting = static_cast<std::uint32_t>(lanes[0].size() + lanes[1].size());
  }

  void add(ticket_number t, std::uint32_t lane, bool is_away) {
    lanes[lane].push_back(t);
    if (is_away)
      update.away.push_back(t);
    if (lane > 0) {
      update.in_lanes.push_back(t);
      update.lanes.push_back(lane);
    }
  }

  domain::board_update update = queue_of(30'000);
  std::array<std::vector<ticket_number>, 2> lanes;
};

void check_lane(const serving_board& board, std::uint32_t lane, const std::vector<ticket_number>& waiting) {
  auto markers = progress_markers(board, lane, {}, {});
  for (const auto& marker : markers)
    REQUIRE(marker.users_ahead == std::ranges::lower_bound(waiting, marker.ticket) - waiting.begin());
  std::size_t present_ahead = 0;
  for (auto t : waiting) {
    auto terms = far_back_terms_of(board, t);
    auto next = std::ranges::lower_bound(markers, t, {}, &progress_marker::ticket);
    REQUIRE(terms.has_value() == (next != markers.begin() && !board.is_away(t)));
    if (terms)
      REQUIRE((terms->lane == lane && present_ahead >= 1'000 &&
               next->standing.is_standby == board.standing_of(t, {}, {}).value().is_standby));
    present_ahead += board.is_away(t) ? 0 : 1;
  }
}

} // namespace

TEST_CASE("far back: the markers agree with a recount, and with what each entry is told", "[board][property]") {
  for (std::uint64_t seed = 1; seed <= 10; ++seed) {
    CAPTURE(seed);
    random_queue q{seed};
    auto board = board_of(q.update);
    REQUIRE(end_of_front(board, 0));
    for (std::uint32_t lane = 0; lane < board.lane_count(); ++lane)
      check_lane(board, lane, q.lanes[lane]);
  }
}

TEST_CASE("far back: nobody is where a turn could be missed, or the queue is small", "[board]") {
  auto u = queue_of(5'000);
  REQUIRE(far_back_terms_of(board_of(u), {5'000}));
  SECTION("a small queue") {
    --u.waiting;
  }
  SECTION("a short claim window") {
    u.admission.claim_window_seconds = 29;
  }
  SECTION("everybody is admitted") {
    u.admission.mode = domain::admission_mode::off;
  }
  SECTION("the turn comes within 20 s") {
    u.admission.users_per_minute = 15'000;
    u.admission.max_active_users = 5'000;
  }
  SECTION("the sale is closed") {
    u.phase = domain::event_phase::closed;
  }
  CHECK_FALSE(far_back_terms_of(board_of(u), {5'000}));
  CHECK(progress_markers(board_of(u), 0, {}, {}).empty());
}

TEST_CASE("far back: a rate that the cap never allows does not widen the front", "[board]") {
  auto u = queue_of(1'000'000);
  u.admission.users_per_minute = 6'000'000;
  CHECK(far_back_terms_of(board_of(u), {5'000}));
}

TEST_CASE("far back: a million people need few markers, which mostly stay as the queue moves", "[board]") {
  auto u = queue_of(1'000'000);
  auto before = progress_markers(board_of(u), 0, {}, {});
  u.now_serving = {1'000};
  u.waiting -= 1'000;
  auto after = progress_markers(board_of(u), 0, {}, {});
  CHECK(before.size() <= 30);
  CHECK(std::ranges::count_if(before, [&](const auto& marker) {
          return !std::ranges::binary_search(after, marker.ticket, {}, &progress_marker::ticket);
        }) <= 5);
}

TEST_CASE("far back: a marker separates a draw's entrants from those who came later", "[board]") {
  auto u = queue_of(20'000);
  u.raffle.at = domain::raffle_state::stage::closed;
  u.raffle.entrants = {12'345};
  sale_outline outline;
  outline.has_raffle = true;
  auto markers = progress_markers(board_of(u, outline), 0, {}, {});
  CHECK(std::ranges::count(markers, u.raffle.entrants, &progress_marker::ticket) == 1);
  for (const auto& marker : markers)
    CHECK(marker.standing.in_draw == (marker.ticket <= u.raffle.entrants));
}

} // namespace far_back_test
