// A raffle can be reproduced from its seed, and cannot be withdrawn unnoticed.
#include "sim/checkers/queue/check_line.hpp"

#include "base/core/hash/sha256.hpp"
#include "domain/model/queue/lot_table.hpp"

#include <algorithm>
#include <utility>

namespace sluice::simulation {

using domain::ticket_state;

void line_checker::time_raffle(const entry_stamp& at, line& l) {
  using raffle = raffle_stage;
  if (is_changing(l, at.wall))
    return;
  bool has_opened = l.flags.opened || (!due(*l.definition, at.wall).opens_after(at.wall) && !is_cold(l));
  if (!has_opened)
    l.raffle = l.raffle == raffle::drawn ? raffle::drawn : raffle::gathering;
  else if (l.raffle == raffle::awaits_draw && !has_raffle(l))
    l.raffle = raffle::over;
  else if (l.raffle == raffle::gathering)
    l.raffle = has_raffle(l) && l.waiting > 0 ? raffle::awaits_draw : raffle::over;
}

/// Computed again: those who took part by the hash of seed and ticket, the others behind them as they came.
void line_checker::on(const entry_stamp& at, event_number event, const domain::places_drawn& f) {
  auto* l = known(at, event, "a draw");
  if (l == nullptr)
    return;
  if (l->raffle != raffle_stage::awaits_draw)
    return fail(at, event, "lots were drawn, though the event has no raffle, or people can still enter it");
  if (f.phase_id != l->phase_id)
    return fail(at, event, "lots were drawn for another phase", "phases");
  ++run_.counts[deed::drawn];
  run_.counts[deed::phase_drawn] += f.phase_id.empty() ? 0 : 1;
  std::vector<std::pair<std::string, ticket_number>> lots;
  for (std::uint32_t t = 1; t <= l->tickets.size(); ++t)
    if (l->at({t})->state == ticket_state::waiting)
      lots.emplace_back(t <= f.entrants.value ? hex_of(sha256(f.seed + ":" + std::to_string(t))) : "later",
                        ticket_number{t});
  std::sort(lots.begin(), lots.end());
  auto order = order_of(f);
  if (lots.size() != order.size())
    return fail(at, event,
                "lots were drawn for " + std::to_string(order.size()) + " people, but " + std::to_string(lots.size()) +
                    " wait");
  auto passed = lots.empty() ? l->now_serving : ticket_number{static_cast<std::uint32_t>(l->tickets.size())};
  if (f.waiting.empty())
    l->now_serving = passed;
  else
    l->unfinished_draw = passed;
  for (std::size_t i = 0; i < lots.size(); ++i) {
    auto t = order[i];
    if (lots[i].second != t)
      return fail(at, event, "the lot of ticket " + std::to_string(t.value) + " is not place " + std::to_string(i + 1));
    auto anew = *l->at(t);
    anew.since = at.log;
    anew.former = t;
    l->at(t)->state = ticket_state::drawn;
    l->tickets.push_back(anew);
    ticket_number given{static_cast<std::uint32_t>(l->tickets.size())};
    l->latest[anew.user] = given;
    for (const auto& other : anew.party)
      l->shares[other] = given;
  }
  l->first.clear();
  l->raffle = raffle_stage::drawn;
}

const line_checker::ticket* line_checker::successor_of(event_number event, ticket_number t) const {
  const auto& all = lines_.at(event).tickets;
  auto found = std::ranges::find(all, t, &ticket::former);
  return found == all.end() ? nullptr : &*found;
}

void line_checker::draw_finished(const entry_stamp& at, event_number event, line& l) {
  if (!l.unfinished_draw)
    return fail(at, event, "a draw finished twice, or never began");
  l.now_serving = *std::exchange(l.unfinished_draw, std::nullopt);
  ++run_.counts[deed::drawn_in_steps];
  follow_clearing(at, l);
}

void line_checker::raffle_withdrawn(const entry_stamp& at, event_number event, line& l,
                                    const domain::event_changed& f) {
  if (f.what == "raffle_removed" && std::exchange(l.drops_raffle, false))
    return;
  bool may_be_dropped = l.closed_raffle && l.closed_raffle != l.phase_id;
  bool is_known = f.what == "raffle_reopened" || (f.what == "raffle_removed" && (!has_raffle(l) || may_be_dropped));
  l.closed_raffle.reset();
  if (!is_known || at.level < queue_rules_level || l.raffle == raffle_stage::drawn)
    return fail(at, event, "'" + f.what + "' does not fit the event's raffle");
  ++run_.counts[deed::raffle_withdrawn];
  l.owes_raffle_record = false;
  time_raffle(at, l); // another definition may follow in this entry
}

/// Once entry has closed, the operator can predict the result. So the feed must show a raffle that is not drawn then.
void line_checker::check_raffle_record(const entry_stamp& at, event_number event, line& l) {
  l.closed_raffle.reset();
  bool is_withdrawn = l.raffle == raffle_stage::gathering || l.raffle == raffle_stage::over;
  if (((std::exchange(l.owes_raffle_record, false) && is_withdrawn) || l.drops_raffle) && !l.removed)
    fail(at, event, "the raffle was removed or reopened after its entry had closed, and no record says so");
}

} // namespace sluice::simulation
