// Passes from `screening_level` on. The event screens thousands of entries in a step, and attempts an offer only where it is likely
// to succeed. Nothing that a skipped buyer does sends a pass back, so it reaches the end of any list in a bounded number of steps.
#include "core/planted.hpp"
#include "domain/waitlist/waiting_lists.hpp"

#include <algorithm>
#include <utility>

namespace sluice::domain {

namespace {

/// Whether only a change of the buyer's standing or of the definition can end it.
bool is_lasting(const refusal& why) {
  return why.rule && why.rule->kind != rule_kind::ticket_type && why.rule->kind != rule_kind::stock;
}

} // namespace

entry_number waiting_lists::next_turn(const stock_pool& p) const {
  const auto& all = indexed().by_quantity;
  auto next = p.turns.recalled.empty() ? entry_number{} : *p.turns.recalled.begin();
  for (const auto& list : p.lists)
    for (auto alike = all.lower_bound({list, 0}); alike != all.end() && alike->first <= std::pair{list, p.available};
         ++alike)
      if (auto found = alike->second.lower_bound(p.turns.cursor(alike->first.second));
          found != alike->second.end() && (!next || *found < next))
        next = *found;
  return next;
}

void waiting_lists::continue_screened_pass(stock_pool& p, std::size_t& rows, std::set<std::string>& users,
                                           const screen& why_refused, turns_taken& taken) {
  if (p.available > std::exchange(p.considered, p.available) && !p.turns.transient_reasons.empty())
    start_over(p);
  auto left = p.available;
  for (auto number = next_turn(p); number && (left > 0 || p.available == 0); number = next_turn(p)) {
    if (rows == 0 || taken.attempts.size() == attempts_per_step)
      return;
    --rows;
    auto found = entries_.find(number);
    if (found == entries_.end() || found->second.state != waiting_state::waiting) { // it was recalled, and has ended
      p.turns.recalled.erase(number);
      continue;
    }
    auto& e = found->second;
    if (e.wish.quantity > p.available) { // it was recalled, and the stock has shrunk
      p.turns.recalled.erase(number);
      recall(p, e);
      continue;
    }
    bool is_first = p.turns.cursors.empty() && is_planted(planted::offer_skips_first);
    if (auto why = why_skipped(p, e, why_refused); why != errc::ok) {
      if (std::exchange(e.skipped_for, why) != why)
        taken.skipped.push_back(number);
    } else if (!is_first) {
      // Whether it fits depends on how this step's attempts end, and nobody behind it may go first.
      if (e.wish.quantity > left || !users.insert(e.user).second)
        return;
      left -= e.wish.quantity;
      ++e.attempts;
      attempts_.emplace(number, p.id);
      taken.attempts.push_back({number, p.id});
    }
    p.turns.recalled.erase(number);
    p.turns.set_cursor(e.wish.quantity, std::max(p.turns.cursor(e.wish.quantity), entry_number{number.value + 1}));
  }
  if (left < p.available) // a refused attempt leaves stock for the next step
    return;
  end_pass(p);
  if (p.turns.starts_over)
    start_over(p);
}

errc waiting_lists::why_skipped(stock_pool& p, const waiting_entry& e, const screen& why_refused) {
  auto buyer = standings_.find(e.user); // none: the user joined below this level, or a moment ago
  auto why = buyer == standings_.end() ? std::nullopt : why_refused(e, p.id, buyer->second);
  if (why && !is_lasting(*why))
    note_transient(p, why->why);
  return why ? why->why : errc::ok;
}

void waiting_lists::note_transient(stock_pool& p, errc why) {
  if (p.turns.transient_reasons.insert(why).second)
    indexed().transient[why].insert(p.id);
}

void waiting_lists::recall(stock_pool& p, const waiting_entry& e) {
  bool fits = e.wish.quantity <= p.available;
  if (fits && p.turns.recalled.size() < pool_turns::recalled_max)
    p.turns.recalled.insert(e.number);
  else
    p.turns.set_cursor(e.wish.quantity, std::min(p.turns.cursor(e.wish.quantity), e.number));
  if (fits)
    rewind(p, e.number);
}

void waiting_lists::start_over(stock_pool& p) {
  if (p.next && waiting() > rows_per_step) { // a pass of several steps might never end
    p.turns.starts_over = true;
    return;
  }
  p.turns = {};
  begin_pass(p);
}

void waiting_lists::start_over_for(errc why) {
  for (const auto& id : std::exchange(indexed().transient[why], {}))
    if (auto* p = change_pool(id); p->turns.transient_reasons.erase(why) > 0)
      start_over(*p);
}

} // namespace sluice::domain
