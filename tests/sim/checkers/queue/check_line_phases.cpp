// A phase begins when the one before has closed, with an empty queue and a raffle of its own.
#include "sim/checkers/queue/check_line.hpp"

#include <algorithm>
#include <utility>

namespace sluice::simulation {

domain::sale_phase line_checker::due(const domain::event_definition& d, wall_time now) {
  auto phases = domain::phases_of(d);
  while (phases.size() > 1 && *phases.front().closes_at <= now)
    phases.erase(phases.begin());
  return phases.front();
}

bool line_checker::is_changing(const line& l, wall_time now) {
  return l.is_clearing || due(*l.definition, now).id != l.phase_id;
}

bool line_checker::has_raffle(const line& l) {
  return std::ranges::any_of(domain::phases_of(*l.definition),
                             [&l](const auto& phase) { return phase.id == l.phase_id && phase.raffle; });
}

void line_checker::phase_began(const entry_stamp& at, event_number event, line& l, const std::string& id) {
  if (id == l.phase_id || id != due(*l.definition, at.wall).id)
    return fail(at, event, "the phase '" + id + "' begins out of turn", "phases");
  l.drops_raffle = l.raffle == raffle_stage::awaits_draw;
  if (l.raffle == raffle_stage::drawn)
    l.drawn_phases.insert(l.phase_id);
  l.phase_id = id;
  l.raffle = l.drawn_phases.contains(id) ? raffle_stage::drawn : raffle_stage::gathering;
  l.flags.opened = l.flags.draining = l.owes_raffle_record = false;
  l.is_clearing = true;
  follow_clearing(at, l);
}

void line_checker::follow_clearing(const entry_stamp& at, line& l) {
  if (!l.is_clearing || l.waiting + l.active > 0 || std::ranges::any_of(l.tickets, &ticket::is_missed) ||
      l.unfinished_draw)
    return;
  l.is_clearing = false;
  l.could_pass_since.reset();
  time_raffle(at, l);
}

} // namespace sluice::simulation
