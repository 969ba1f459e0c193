// The serving board, and the visits that gates know of, agree with the feed records.
#include "sim/checkers/queue/check_line.hpp"

#include <utility>

namespace sluice::simulation {

using domain::ticket_state;

/// A new leader tells changes at once, and all there is a little later.
void line_checker::tell_gates(const domain::board_update& board, log_term term) {
  auto& l = lines_[board.event];
  auto& inside = l.inside;
  if (board.full || !std::exchange(l.has_board, true)) {
    inside.clear();
    l.gates_from = term;
  } else if (l.gates_from != term) {
    l.gates_from.reset();
  }
  inside.insert(board.entered.begin(), board.entered.end());
  for (auto t : board.exited)
    inside.erase(t);
}

void line_checker::compare(const entry_stamp& at, const domain::board_update& board) {
  auto found = lines_.find(board.event);
  if (found == lines_.end() || !found->second.definition || found->second.removed)
    return;
  auto& l = found->second;
  begin_entry(at, board.event);
  time_raffle(at, l);
  if (std::exchange(l.may_have_opened, false) && l.raffle == raffle_stage::awaits_draw &&
      board.raffle.at == domain::raffle_state::stage::over)
    l.raffle = raffle_stage::over;
  if (std::exchange(l.may_be_postponed, false) && l.raffle == raffle_stage::over && has_raffle(l) && l.waiting > 0 &&
      board.raffle.at == domain::raffle_state::stage::closed)
    l.raffle = raffle_stage::awaits_draw;
  if (std::exchange(l.may_be_cold, false) && board.phase == domain::event_phase::scheduled)
    l.was_selling = false;
  using domain::event_phase;
  auto due_id = line_checker::due(*l.definition, at.wall).id;
  auto due = phase(board.event, l, at.wall);
  if (board.phase == event_phase::sold_out &&
      (due == event_phase::open || due == event_phase::queueing || due == event_phase::draining) &&
      may_be_sold_out(board.event))
    due = event_phase::sold_out;
  if (board.phase != due)
    fail(at, board.event,
         "the board says " + std::string{word_of(board.phase)} + ", it is " + std::string{word_of(due)});
  follow_schedule(at, board.event, l);
  auto differs = [&](const char* what, std::uint64_t told, std::uint64_t counted) {
    if (told != counted)
      fail(at, board.event,
           std::string{"the board says "} + what + " " + std::to_string(told) + ", counted are " +
               std::to_string(counted));
  };
  if (l.definition->gate != domain::gate_mode::off && l.gates_from) {
    std::set<ticket_number> inside;
    for (std::uint32_t t = 1; t <= l.tickets.size(); ++t)
      if (l.at({t})->state == ticket_state::active)
        inside.insert({t});
    if (l.inside != inside)
      fail(at, board.event,
           "gates let " + std::to_string(l.inside.size()) + " people pass, inside are " +
               std::to_string(inside.size()));
  }
  if (board.phase_id != due_id)
    fail(at, board.event, "the board says phase '" + board.phase_id + "', it is '" + due_id + "'", "phases");
  differs("waiting", board.waiting, board.phase == domain::event_phase::closed ? 0 : l.waiting);
  differs("active", board.active, l.active);
  differs("last ticket", board.last_ticket.value, l.tickets.size());
  differs("now serving", board.now_serving.value, l.now_serving.value);
  differs("admitted", board.admitted_total, l.admitted_total);
  differs("completed", board.completed_total, l.completed_total);
  differs("the cap on the rate is", board.admission_cap, l.cap);
  differs("cancelled", board.cancellation ? 1 : 0, l.cancelled_at ? 1 : 0);
}

} // namespace sluice::simulation
