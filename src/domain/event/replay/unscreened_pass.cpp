#include "domain/event/replay/unscreened_pass.hpp"
#include "domain/model/waitlist/offer_rules.hpp"

#include <utility>

namespace sluice::domain {

void waiting_lists::unscreened_pass::begin(stock_pool& p) {
  if (lists_.is_awaited(p))
    lists_.rewind(p, first_entry);
}

void waiting_lists::unscreened_pass::step(const screen&, turns_taken& taken) {
  std::set<std::string> users;
  auto rows = rows_per_step;
  for (auto* p : lists_.passing_pools())
    advance(*p, rows, users, taken.attempts);
}

void waiting_lists::unscreened_pass::advance(stock_pool& p, std::size_t& rows, std::set<std::string>& users,
                                             std::vector<attempt>& made) {
  if (p.available > std::exchange(p.considered, p.available))
    p.next = first_entry;
  auto left = p.available;
  for (auto number = lists_.next_waiting(p, p.next); number && left > 0; number = lists_.next_waiting(p, p.next)) {
    if (rows == 0 || made.size() == attempts_per_step)
      return;
    --rows;
    auto& e = lists_.entries_.at(number);
    if (e.wish.quantity <= p.available) {
      // Whether it fits depends on how this step's attempts end, and nobody behind it may go first.
      if (e.wish.quantity > left || !users.insert(e.user).second)
        return;
      left -= e.wish.quantity;
      made.push_back(lists_.begin_attempt(e, p));
    }
    p.next = {number.value + 1};
  }
  if (left == p.available) // otherwise a refused attempt leaves stock for the next step
    lists_.end_pass(p);
}

void waiting_lists::unscreened_pass::reconsider(const waiting_entry& e, const screen&) {
  rewind_for(e);
}

void waiting_lists::unscreened_pass::reconsider_skipped(errc why) {
  constexpr std::size_t looked_at_max = 100;
  const auto& skipped = lists_.indexed().skipped[why];
  if (skipped.size() <= looked_at_max) {
    for (auto number : skipped)
      rewind_for(lists_.entries_.at(number));
    return;
  }
  for (auto& p : lists_.pools_) // the passes find them, a bounded number at a time
    if ((p.next || p.available > 0) && lists_.is_awaited(p))
      lists_.rewind(p, *skipped.begin());
}

void waiting_lists::unscreened_pass::refused(stock_pool& p, const waiting_entry& e, errc why) {
  if (refuses_everybody(why))
    lists_.rewind(p, e.number);
}

void waiting_lists::unscreened_pass::rewind_for(const waiting_entry& e) {
  for (auto& p : lists_.pools_)
    if (p.serves(e.list) && (p.next || p.available >= e.wish.quantity))
      lists_.rewind(p, e.number);
}

} // namespace sluice::domain
