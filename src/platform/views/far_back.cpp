#include "platform/views/far_back.hpp"

#include "base/core/hash/hash.hpp"

#include <algorithm>
#include <bit>

namespace sluice::views {

namespace {

using namespace std::chrono_literals;

/// The front ends at a multiple of this.
constexpr std::uint32_t grid = 256;

/// The longest time until a client acts on a change of the progress, without its own delay; see connection/far_back.js.
constexpr auto reaction_time = 25s;

/// How many people of each lane are not far back. Empty: everybody.
std::optional<std::uint32_t> front_size(const serving_board& board) {
  const auto& figures = board.figures();
  const auto& settings = figures.admission;
  bool may_miss_turn = std::chrono::seconds{settings.claim_window_seconds} < reaction_time + 5s;
  if (figures.waiting < large_queue || may_miss_turn || settings.mode == domain::admission_mode::off ||
      figures.phase == domain::event_phase::closed)
    return std::nullopt;
  constexpr std::uint64_t lead_seconds = 20;
  constexpr std::uint64_t short_visit_seconds = 10;
  auto by_rate = settings.users_per_minute * lead_seconds / 60;
  auto by_cap = settings.max_active_users * (1 + lead_seconds / short_visit_seconds);
  return static_cast<std::uint32_t>(std::max<std::uint64_t>(std::min(by_rate, by_cap), queue_front));
}

bool is_far_back(const serving_board& board, std::uint32_t lane, ticket_number t) {
  auto size = front_size(board);
  bool has_order = !domain::is_overflow_lane(lane); // there, a turn can come at any position
  return size && has_order && t.value > grid &&
         board.place_in(lane, {(t.value - 1) / grid * grid}).present_ahead >= *size;
}

/// The last number for which `holds` is true. It is for `first`, and is not for `end`.
ticket_number last_where(ticket_number first, ticket_number end, const auto& holds) {
  while (end.value - first.value > 1) {
    ticket_number middle{first.value + (end.value - first.value) / 2};
    (holds(middle) ? first : end) = middle;
  }
  return first;
}

bool has_same_outlook(const queue_standing& a, const queue_standing& b) {
  return a.is_standby == b.is_standby && a.in_draw == b.in_draw && a.wait.unknown == b.wait.unknown;
}

} // namespace

std::optional<far_back_terms> far_back_terms_of(const serving_board& board, ticket_number t) {
  auto lane = board.lane_of(t);
  if (!board.users_ahead(t) || board.is_away(t) || !is_far_back(board, lane, t))
    return std::nullopt;
  milliseconds jitter{mix(t.value) % 120'000};
  std::chrono::seconds claim_window{board.figures().admission.claim_window_seconds};
  return far_back_terms{lane, far_back_refresh_max - jitter, std::min(claim_window - reaction_time, 60s)};
}

std::optional<ticket_number> end_of_front(const serving_board& board, std::uint32_t lane) {
  auto last = board.figures().last_ticket;
  if (!is_far_back(board, lane, last))
    return std::nullopt;
  return last_where({}, last, [&](ticket_number t) { return !is_far_back(board, lane, t); });
}

std::vector<progress_marker> progress_markers(const serving_board& board, std::uint32_t lane, steady_time now,
                                              wall_time wall) {
  auto first = end_of_front(board, lane);
  if (!first)
    return {};
  auto standing = [&](ticket_number t) { return board.standing_in(lane, t, now, wall); };
  auto last = board.figures().last_ticket;
  std::vector<progress_marker> markers;
  if (board.is_renumbering()) { // the same bound for entrants and for latecomers, under either of their numbers
    const auto& raffle = board.figures().raffle;
    markers.push_back({{grid}, grid, standing({grid})});
    for (auto t : {raffle.entrants, raffle.replaced, board.figures().lots.back().last, last})
      if (t > markers.back().ticket)
        markers.push_back(
            {t, board.waiting_in(lane), standing(t == raffle.replaced && t != raffle.entrants ? last : t)});
    return markers;
  }
  for (auto t = *first;;) {
    auto place = board.place_in(lane, t);
    markers.push_back({t, place.present_ahead + place.away_ahead, standing(t)});
    if (t == last)
      return markers;
    // Two markers for each doubling of the distance, at multiples of a power of two.
    std::uint64_t step = std::bit_floor((t.value - first->value) / 2 + 2 * grid);
    ticket_number next{static_cast<std::uint32_t>(std::min<std::uint64_t>((t.value / step + 1) * step, last.value))};
    auto is_alike = [&, outlook = standing({t.value + 1})](ticket_number n) {
      return has_same_outlook(standing(n), outlook);
    };
    t = is_alike(next) ? next : last_where({t.value + 1}, next, is_alike);
  }
}

} // namespace sluice::views
