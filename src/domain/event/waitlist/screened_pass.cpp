#include "domain/event/waitlist/screened_pass.hpp"
#include "domain/model/waitlist/offer_rules.hpp"

#include <algorithm>
#include <utility>

namespace sluice::domain {

namespace {

/// Whether only a change of the buyer's standing or of the definition can end it.
bool is_lasting(const refusal& why) {
  return why.rule && why.rule->kind != rule_kind::ticket_type && why.rule->kind != rule_kind::stock;
}

} // namespace

void waiting_lists::screened_pass::begin(stock_pool& p) {
  if (!p.turns.transient_reasons.empty())
    p.turns = {};
  if (next_turn(p))
    lists_.rewind(p, first_entry);
}

void waiting_lists::screened_pass::step(const screen& why_refused, turns_taken& taken) {
  std::set<std::string> users;
  auto rows = rows_per_step;
  auto passing = lists_.passing_pools();
  auto pools_left = passing.size();
  cluster_turns turns;
  for (const auto* p : passing)
    if (auto next = p->cluster != 0 ? next_turn(*p) : entry_number{})
      turns[p->cluster].emplace(p->id, next);
  for (auto* p : passing) {
    auto share = std::max<std::size_t>(rows / pools_left--, 1); // so that a long list does not hold up the others
    rows -= std::min(rows, share);
    advance(*p, share, users, turns[p->cluster], why_refused, taken);
    rows += share;
  }
}

entry_number waiting_lists::screened_pass::next_turn(const stock_pool& p) const {
  const auto& all = lists_.indexed().by_quantity;
  auto next = p.turns.recalled.empty() ? entry_number{} : *p.turns.recalled.begin();
  for (const auto& list : p.lists)
    for (auto alike = all.lower_bound({list, 0}); alike != all.end() && alike->first <= std::pair{list, p.available};
         ++alike)
      if (auto found = alike->second.lower_bound(p.turns.cursor(alike->first.second));
          found != alike->second.end() && (!next || *found < next))
        next = *found;
  return next;
}

void waiting_lists::screened_pass::advance(stock_pool& p, std::size_t& rows, std::set<std::string>& users,
                                           cluster_turns::mapped_type& linked, const screen& why_refused,
                                           turns_taken& taken) {
  if (p.available > std::exchange(p.considered, p.available) && !p.turns.transient_reasons.empty())
    start_over(p);
  auto left = p.available;
  for (auto number = next_turn(p); number && (left > 0 || p.available == 0); number = next_turn(p)) {
    if (rows == 0 || taken.attempts.size() == attempts_per_step) {
      p.turns.is_long = true;
      return;
    }
    if (p.has_shares && left < p.available)
      return;
    --rows;
    auto found = lists_.entries_.find(number);
    if (found == lists_.entries_.end() ||
        found->second.state != waiting_state::waiting) { // it was recalled, and has ended
      p.turns.recalled.erase(number);
      continue;
    }
    auto& e = found->second;
    if (e.wish.quantity > p.available) { // it was recalled, and the stock has shrunk
      p.turns.recalled.erase(number);
      recall(p, e);
      continue;
    }
    if (auto why = why_skipped(p, e, why_refused); why != errc::ok) {
      if (lists_.set_skipped(e, why))
        taken.skipped.push_back(number);
    } else {
      // Whether it fits depends on how this step's attempts end, and nobody behind it may go first.
      auto is_earlier = [&](const auto& other) { return other.first != p.id && other.second < number; };
      if (e.wish.quantity > left || std::ranges::any_of(linked, is_earlier) || !users.insert(e.user).second)
        return;
      // What is left of a share, and of the spare stock, is known only when an attempt has ended.
      auto is_slowed = [this](const attempt& a) { return lists_.entries_.at(a.entry).is_slowed(); };
      if (e.is_slowed() && lists_.level_ >= share_level && std::ranges::any_of(taken.attempts, is_slowed))
        return;
      if (p.cluster != 0) // it can change the stock of all linked pools, so they wait as if for an earlier entry
        linked[list_id{}] = entry_number{};
      left -= e.wish.quantity;
      taken.attempts.push_back(lists_.begin_attempt(e, p));
    }
    p.turns.recalled.erase(number);
    p.turns.set_cursor(e.wish.quantity, std::max(p.turns.cursor(e.wish.quantity), entry_number{number.value + 1}));
  }
  if (left < p.available) // a refused attempt leaves stock for the next step
    return;
  lists_.end_pass(p);
  p.turns.is_long = false;
  if (p.turns.starts_over)
    start_over(p);
}

void waiting_lists::screened_pass::reconsider(const waiting_entry& e, const screen& why_refused) {
  auto reconsider_in = [&](stock_pool& p) {
    if (!p.serves(e.list))
      return;
    // Below this level the pool may have refused the entry, and left it ahead of the cursor.
    bool is_due = e.number >= p.turns.cursor(e.wish.quantity) && (p.next || e.wish.quantity > p.available);
    if (!is_due && why_skipped(p, e, why_refused) == errc::ok)
      recall(p, e);
  };
  if (!e.list.area)
    std::ranges::for_each(lists_.pools_, reconsider_in);
  else if (auto* own = lists_.change_pool(e.list))
    reconsider_in(*own);
}

void waiting_lists::screened_pass::reconsider_skipped(errc why) {
  auto& index = lists_.indexed();
  for (const auto& id : std::exchange(index.transient[why], {}))
    reconsider_skipped_in(*lists_.change_pool(id), why);
  if (index.skipped[why].empty())
    return;
  for (auto& p : lists_.pools_)
    if (!p.next && p.available > 0 && p.turns.cursors.empty()) // its last pass may have been below this level
      begin(p);
}

void waiting_lists::screened_pass::reconsider_skipped_in(stock_pool& p, errc why) {
  if (p.turns.transient_reasons.erase(why) > 0)
    start_over(p);
}

void waiting_lists::screened_pass::refused(stock_pool& p, const waiting_entry& e, errc why) {
  if (refuses_everybody(why))
    recall(p, e);
  else
    note_transient(p, why);
}

errc waiting_lists::screened_pass::why_skipped(stock_pool& p, const waiting_entry& e, const screen& why_refused) {
  auto buyer = lists_.standings_.find(e.user); // none: the user joined below this level, or a moment ago
  auto why = buyer == lists_.standings_.end() ? std::nullopt : why_refused(e, p.id, buyer->second);
  if (why && !is_lasting(*why))
    note_transient(p, why->why);
  return why ? why->why : errc::ok;
}

void waiting_lists::screened_pass::note_transient(stock_pool& p, errc why) {
  if (p.turns.transient_reasons.insert(why).second)
    lists_.indexed().transient[why].insert(p.id);
}

void waiting_lists::screened_pass::recall(stock_pool& p, const waiting_entry& e) {
  bool fits = e.wish.quantity <= p.available;
  if (fits && p.turns.recalled.size() < pool_turns::recalled_max)
    p.turns.recalled.insert(e.number);
  else
    p.turns.set_cursor(e.wish.quantity, std::min(p.turns.cursor(e.wish.quantity), e.number));
  if (fits)
    lists_.rewind(p, e.number);
}

void waiting_lists::screened_pass::start_over(stock_pool& p) {
  if (p.next && p.turns.is_long) { // otherwise it might never end
    p.turns.starts_over = true;
    return;
  }
  p.turns = {};
  begin(p);
}

} // namespace sluice::domain
