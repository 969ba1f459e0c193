#include "platform/views/json/progress_view.hpp"

#include "base/json/times.hpp"

namespace sluice::views {

namespace {

void write_marker(json::json_writer& w, const progress_marker& marker) {
  w.begin_object().field("ticketNumber", marker.ticket.value).field("usersAhead", marker.users_ahead);
  write_wait(w, marker.standing.wait);
  if (marker.standing.is_standby)
    w.field("standby", true);
  if (marker.standing.in_draw.value_or(false))
    w.field("entrants", marker.standing.users_ahead + 1);
  w.end_object();
}

void write_draw(json::json_writer& w, const domain::board_update& figures) {
  w.field("seed", figures.raffle.seed);
  if (figures.lots.empty())
    return;
  w.field("lastEntrant", figures.raffle.entrants.value).key("lots").begin_array();
  for (const auto& bound : figures.lots)
    w.begin_object().field("lot", bound.lot).field("ticketNumber", bound.last.value).end_object();
  w.end_array();
}

} // namespace

void write_far_back(json::json_writer& w, const event_view& event, const ticket_view& v) {
  if (v.state != domain::ticket_state::waiting || v.waiting < large_queue)
    return;
  auto terms = event.with_board([&](const auto& board) { return far_back_terms_of(board, v.ticket); });
  if (!terms)
    return;
  w.key("farBack").begin_object().field("lane", terms->lane).field("refreshAfterMs", terms->refresh_after.count());
  w.field("delayMaxMs", terms->delay_max.count()).field("asOf", json::to_text(event.clock().wall())).end_object();
}

void write_turn_terms(json::json_writer& w, const ticket_view& v) {
  if (v.state != domain::ticket_state::waiting)
    return;
  w.field("claimWindowSeconds", v.claim_window_seconds);
  if (v.kept_away_seconds > 0)
    w.field("keptAwaySeconds", v.kept_away_seconds);
}

std::string progress_json(const event_view& event) {
  auto now = event.clock().steady();
  auto wall = event.clock().wall();
  std::string text;
  json::json_writer w{text};
  event.with_board([&](const serving_board& board) {
    const auto& figures = board.figures();
    w.begin_object().field("phase", word_of(figures.phase)).field("waitingUsers", board.waiting_ahead());
    w.field("message", figures.text);
    if (auto opens = board.opens_at())
      w.field("opensAt", json::to_text(*opens));
    if (!figures.raffle.seed.empty() && !board.is_renumbering())
      write_draw(w, figures);
    w.key("lanes").begin_array();
    for (std::uint32_t lane = 0; lane < board.lane_count(); ++lane) {
      w.begin_array();
      for (const auto& marker : progress_markers(board, lane, now, wall))
        write_marker(w, marker);
      w.end_array();
    }
    w.end_array().field("asOf", json::to_text(wall)).field("version", board.version()).end_object();
  });
  return text;
}

} // namespace sluice::views
