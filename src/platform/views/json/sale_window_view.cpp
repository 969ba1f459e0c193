#include "platform/views/json/sale_window_view.hpp"

#include "base/json/times.hpp"
#include "domain/event/schedule/sale_schedule.hpp"
#include "formats/event_file/event_file_sale_writer.hpp"

#include <algorithm>

namespace sluice::views {

namespace {

bool is_still_to_draw(const domain::sale_phase& phase, const domain::board_update& board) {
  return phase.raffle && std::ranges::count(board.past_raffles, phase.id, &domain::past_raffle::phase_id) == 0;
}

} // namespace

bool promises_raffle(const domain::event_definition& d, const domain::board_update& board) {
  bool is_used_up = board.raffle.replaced && domain::is_before_opening(board.phase);
  return domain::phase_named(d, board.phase_id)->raffle && !is_used_up;
}

void write_phase_times(json::json_writer& w, const domain::sale_phase& phase) {
  if (phase.opens_at)
    w.field("opensAt", json::to_text(*phase.opens_at));
  if (phase.opens_at && phase.pre_queue_seconds > 0)
    w.field("lineOpensAt", json::to_text(*phase.queue_opens_at()));
  if (phase.closes_at)
    w.field("closesAt", json::to_text(*phase.closes_at));
}

void write_sale_window(json::json_writer& w, const domain::event_definition& d, const domain::board_update& board) {
  auto current = *domain::phase_named(d, board.phase_id);
  current.closes_at = d.sale_closes_at; // clients that know no phases take it for the end of the sale
  write_phase_times(w.key("saleWindow").begin_object(), current);
  if (!d.phases.empty()) {
    w.field("currentPhase", current.id).key("phases").begin_array();
    bool is_ahead = false;
    for (const auto& phase : d.phases) {
      write_phase_times(w.begin_object().field("id", phase.id).field("name", phase.name), phase);
      if (phase.id == current.id ? promises_raffle(d, board) : is_ahead ? is_still_to_draw(phase, board) : phase.raffle)
        w.field("raffle", true);
      event_file::write_texts(w, "eligible", phase.eligible);
      w.end_object();
      is_ahead = is_ahead || phase.id == current.id;
    }
    w.end_array();
  }
  w.end_object();
  if (promises_raffle(d, board))
    w.field("raffle", true);
}

} // namespace sluice::views
