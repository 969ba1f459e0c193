#include "domain/event/waitlist/waiting_lists.hpp"

#include "base/core/assert.hpp"
#include "domain/event/replay/unscreened_pass.hpp"
#include "domain/event/waitlist/screened_pass.hpp"

#include <algorithm>
#include <utility>

namespace sluice::domain {

template <class Action>
void waiting_lists::with_pass(Action action) {
  if (level_ >= screening_level)
    action(screened_pass{*this});
  else
    action(unscreened_pass{*this});
}

hold_id waiting_entry::offer() const {
  constexpr std::size_t last_random_bytes = 12;
  auto id = hold;
  for (std::size_t i = 0; i < 4; ++i)
    id.bytes[last_random_bytes + i] ^= static_cast<std::uint8_t>(attempts >> (8 * i));
  return id;
}

waiting_wish waiting_entry::effective_wish() const {
  if (!has_unseen_terms && !is_signed_out)
    return wish;
  return {wish.area, wish.category, wish.quantity, wish.ticket_type, std::nullopt, {}, wish.with};
}

// ---- the index ------------------------------------------------------------------------------------------------------

void waiting_lists::lookup::insert(const waiting_entry& e) {
  if (e.state == waiting_state::waiting) {
    waiting[e.list].push_back(e.number); // no entry returns to waiting
    by_quantity[{e.list, e.wish.quantity}].insert(e.number);
    ++waiting_count;
    unslowed[e.list] += e.is_slowed() ? 0 : 1;
    if (e.skipped_for != errc::ok)
      skipped[e.skipped_for].insert(e.number);
    if (!lists.contains(e.list))
      orphans.insert(e.list);
  } else if (e.state == waiting_state::offered) {
    ++offered_count;
    offered_quantity += e.wish.quantity;
  } else {
    ended.insert(e.number);
  }
}

void waiting_lists::lookup::erase(const waiting_entry& e) {
  if (e.state == waiting_state::waiting) {
    auto& numbers = waiting.at(e.list);
    numbers.erase(std::lower_bound(numbers.begin(), numbers.end(), e.number));
    auto alike = by_quantity.find({e.list, e.wish.quantity});
    alike->second.erase(e.number);
    if (alike->second.empty())
      by_quantity.erase(alike);
    --waiting_count;
    unslowed[e.list] -= e.is_slowed() ? 0 : 1;
    skipped[e.skipped_for].erase(e.number);
    if (numbers.empty()) {
      waiting.erase(e.list);
      orphans.erase(e.list);
    }
  } else if (e.state == waiting_state::offered) {
    --offered_count;
    offered_quantity -= e.wish.quantity;
  } else {
    ended.erase(e.number);
  }
}

waiting_lists::lookup& waiting_lists::indexed() const {
  if (lookup_)
    return *lookup_;
  lookup_ = lookup{};
  for (const auto& p : pools_) {
    lookup_->lists.insert(p.lists.begin(), p.lists.end());
    if (p.next)
      lookup_->passing.insert(p.id);
    for (auto why : p.turns.transient_reasons)
      lookup_->transient[why].insert(p.id);
  }
  for (const auto& [number, e] : entries_) {
    lookup_->insert(e);
    lookup_->by_user[e.user].push_back(number);
  }
  return *lookup_;
}

// ---- stock ----------------------------------------------------------------------------------------------------------

void waiting_lists::define(std::vector<stock_pool> pools) {
  std::sort(pools.begin(), pools.end(), [](const stock_pool& x, const stock_pool& y) { return x.id < y.id; });
  pools_ = std::move(pools);
  for (auto& p : pools_) {
    p.considered = p.available;
    p.next = {};
  }
  lookup_.reset();
  for (auto& p : pools_)
    if (p.available > 0)
      begin_pass(p);
}

void waiting_lists::begin_pass(stock_pool& p) {
  with_pass([&](auto pass) { pass.begin(p); });
}

void waiting_lists::set_available(const list_id& id, std::uint32_t available, bool has_shares) {
  auto* p = change_pool(id);
  if (p == nullptr)
    return;
  p->has_shares = has_shares;
  // Stock that no attempt has taken is gone, as after a lower capacity. It must not count as reserved any longer.
  if (available < std::exchange(p->available, available) && attempts_.empty())
    p->considered = std::min(p->considered, available);
  // A failed attempt can take stock and put it back. During a pass only `step` compares, or that would restart it for ever.
  if (p->next)
    return;
  if (available > std::exchange(p->considered, available))
    begin_pass(*p);
}

void waiting_lists::reconsider(const std::string& user, const screen& why_refused) {
  for (auto number : entries_of(user))
    if (const auto& e = entries_.at(number); e.state == waiting_state::waiting)
      with_pass([&](auto pass) { pass.reconsider(e, why_refused); });
}

void waiting_lists::set_standing(const buyer_standing& buyer, const screen& why_refused) {
  if (!is_waiting(buyer.user))
    return;
  standings_.insert_or_assign(buyer.user, buyer);
  reconsider(buyer.user, why_refused);
}

bool waiting_lists::has_unslowed(const list_id& id) const {
  const auto* p = pool(id);
  return p != nullptr &&
         std::ranges::any_of(p->lists, [this](const list_id& list) { return indexed().unslowed[list] > 0; });
}

bool waiting_lists::is_listed_with(const std::string& user, ticket_number queue_entry) const {
  return std::ranges::any_of(entries_of(user), [&](entry_number number) {
    const auto& e = entries_.at(number);
    return is_live(e.state) && e.hold.queue_entry() == queue_entry;
  });
}

void waiting_lists::pause(const std::string& user, wall_time until) {
  for (auto number : entries_of(user))
    entries_.at(number).paused_until = until;
}

void waiting_lists::change_terms(const std::set<block_number>& areas) {
  auto queued = std::exchange(to_notify_, {});
  auto has_changed = [&areas](const wanted_part& part) { return areas.contains(part.block); };
  for (auto& [number, e] : entries_) {
    bool is_notified = is_live(e.state) && areas.contains(e.list.area);
    if (is_notified || (is_live(e.state) && std::ranges::any_of(e.wish.with, has_changed)))
      e.has_unseen_terms = true;
    if (is_notified || std::ranges::binary_search(queued, number))
      to_notify_.push_back(number);
  }
}

const waiting_entry& waiting_lists::edit(entry_number number, const waiting_wish& wish) {
  auto& e = entries_.at(number);
  e.wish.reservation = wish.reservation;
  e.wish.give = wish.give;
  e.wish.with = wish.with;
  indexed().skipped[std::exchange(e.skipped_for, errc::ok)].erase(number);
  return e;
}

bool waiting_lists::set_signed_out(const std::string& user, bool is_signed_out) {
  bool has_changed = false;
  for (auto number : entries_of(user))
    has_changed = std::exchange(entries_.at(number).is_signed_out, is_signed_out) != is_signed_out || has_changed;
  return has_changed;
}

bool waiting_lists::accept_terms(entry_number number) {
  return std::exchange(entries_.at(number).has_unseen_terms, false);
}

bool waiting_lists::is_waiting(const std::string& user) const {
  return std::ranges::any_of(entries_of(user),
                             [this](entry_number n) { return entries_.at(n).state == waiting_state::waiting; });
}

void waiting_lists::reconsider_skipped(errc why) {
  if (was_used())
    with_pass([why](auto pass) { pass.reconsider_skipped(why); });
}

void waiting_lists::reconsider_skipped_in(const list_id& pool, errc why) {
  if (auto* p = change_pool(pool))
    screened_pass{*this}.reconsider_skipped_in(*p, why);
}

void waiting_lists::rewind(stock_pool& p, entry_number to) {
  indexed().passing.insert(p.id);
  p.next = p.next ? std::min(p.next, to) : to;
}

void waiting_lists::end_pass(stock_pool& p) {
  indexed().passing.erase(p.id);
  p.next = {};
}

const stock_pool* waiting_lists::pool(const list_id& id) const {
  auto found = std::partition_point(pools_.begin(), pools_.end(), [&](const stock_pool& p) { return p.id < id; });
  return found == pools_.end() || found->id != id ? nullptr : &*found;
}

stock_pool* waiting_lists::change_pool(const list_id& id) {
  const auto* found = pool(id);
  return found == nullptr ? nullptr : &pools_[static_cast<std::size_t>(found - pools_.data())];
}

bool waiting_lists::exists(const list_id& list) const {
  return indexed().lists.contains(list);
}

bool waiting_lists::is_awaited(const stock_pool& p) const {
  return bool{next_waiting(p, first_entry)};
}

bool waiting_lists::is_on_sale(const list_id& list, std::uint32_t quantity,
                               const std::function<std::uint32_t(const stock_pool&)>& usable) const {
  return std::ranges::any_of(pools_, [&](const stock_pool& p) {
    return !p.next && p.serves(list) && (usable ? usable(p) : p.available) >= quantity;
  });
}

std::uint64_t waiting_lists::reserved(std::uint32_t level) const {
  std::uint64_t available = 0, missing = 0, attempted = 0;
  std::map<std::uint32_t, std::uint32_t> of_clusters; // their pools may have the same places
  for (const auto& id : indexed().passing) {
    auto& counted = of_clusters[pool(id)->cluster];
    auto more = pool(id)->available - (pool(id)->cluster != 0 ? std::min(counted, pool(id)->available) : 0);
    available += more;
    counted += more;
    missing += pool(id)->considered - std::min(pool(id)->considered, pool(id)->available);
  }
  if (level < exact_reserve_level)
    return available + missing;
  for (const auto& [number, from] : attempts_) // the rest of what is missing is gone, as after a lower capacity
    attempted += entries_.at(number).wish.quantity;
  return available + std::min(missing, attempted);
}

// ---- entries --------------------------------------------------------------------------------------------------------

bool waiting_lists::has_room_for(const std::string& user) const {
  const auto& own = entries_of(user);
  auto live = std::count_if(own.begin(), own.end(), [&](entry_number n) { return is_live(entries_.at(n).state); });
  return static_cast<std::size_t>(live) < entries_per_user && entries_.size() - indexed().ended.size() < entries_max;
}

const waiting_entry& waiting_lists::add(waiting_entry entry) {
  auto& index = indexed();
  if (const auto& own = entries_of(entry.user); own.size() >= entries_per_user)
    forget(*std::find_if(own.begin(), own.end(), [&](entry_number n) { return index.ended.contains(n); }));
  if (entries_.size() >= entries_max)
    forget(*index.ended.begin());
  ++last_.value;
  entry.number = last_;
  index.insert(entry);
  index.by_user[entry.user].push_back(last_);
  return entries_.emplace(last_, std::move(entry)).first->second;
}

void waiting_lists::forget(entry_number number) {
  auto& index = indexed();
  auto gone = entries_.extract(number);
  index.erase(gone.mapped());
  auto own = index.by_user.find(gone.mapped().user);
  std::erase(own->second, number);
  if (own->second.empty())
    index.by_user.erase(own);
}

const waiting_entry& waiting_lists::end(entry_number number, waiting_state state) {
  auto& e = entries_.at(number);
  SLUICE_ASSERT(is_live(e.state) && !is_live(state) && !is_attempted(number), "only a live entry can end");
  move(e, state);
  return e;
}

void waiting_lists::move(waiting_entry& e, waiting_state state) {
  if (!is_live(state))
    unlisted_.push_back(e.hold.queue_entry());
  auto& index = indexed();
  index.erase(e);
  e.state = state;
  e.skipped_for = errc::ok;
  index.insert(e);
  if (!is_waiting(e.user))
    standings_.erase(e.user);
}

entry_number waiting_lists::next_waiting(const stock_pool& p, entry_number from) const {
  const auto& all = indexed().waiting;
  entry_number next;
  for (const auto& list : p.lists) {
    auto numbers = all.find(list);
    if (numbers == all.end())
      continue;
    auto found = std::lower_bound(numbers->second.begin(), numbers->second.end(), from);
    if (found != numbers->second.end() && (!next || *found < next))
      next = *found;
  }
  return next;
}

// ---- passes ---------------------------------------------------------------------------------------------------------

std::optional<log_time> waiting_lists::due(bool may_offer) const {
  const auto& index = indexed();
  if (index.orphans.empty() && to_notify_.empty() && (!may_offer || index.passing.empty()))
    return std::nullopt;
  return next_step_;
}

std::vector<entry_number> waiting_lists::close_orphans(log_time now) {
  constexpr std::size_t closed_per_step = 500;
  next_step_ = now + step_interval;
  const auto& index = indexed();
  std::vector<entry_number> closed;
  while (!index.orphans.empty() && closed.size() < closed_per_step)
    closed.push_back(end(index.waiting.at(*index.orphans.begin()).back(), waiting_state::closed).number);
  return closed;
}

std::vector<entry_number> waiting_lists::take_notifications() {
  constexpr std::size_t notified_per_step = 100;
  std::vector<entry_number> taken;
  for (; !to_notify_.empty() && taken.size() < notified_per_step; to_notify_.pop_back())
    if (const auto* e = find(to_notify_.back()); e != nullptr && is_live(e->state))
      taken.push_back(e->number);
  return taken;
}

waiting_lists::turns_taken waiting_lists::step(log_time now, const screen& why_refused) {
  SLUICE_ASSERT(attempts_.empty(), "a step began before the last one was settled");
  next_step_ = now + step_interval;
  turns_taken taken;
  with_pass([&](auto pass) { pass.step(why_refused, taken); });
  return taken;
}

std::vector<stock_pool*> waiting_lists::passing_pools() {
  std::vector<stock_pool*> passing;
  for (const auto& id : indexed().passing)
    passing.push_back(change_pool(id));
  return passing;
}

waiting_lists::attempt waiting_lists::begin_attempt(waiting_entry& e, const stock_pool& p) {
  ++e.attempts;
  attempts_.emplace(e.number, p.id);
  return {e.number, p.id};
}

bool waiting_lists::set_skipped(waiting_entry& e, errc why) {
  if (e.skipped_for == why)
    return false;
  auto& skipped = indexed().skipped;
  skipped[std::exchange(e.skipped_for, why)].erase(e.number);
  skipped[why].insert(e.number);
  return true;
}

const waiting_entry& waiting_lists::settle(const offer_settled& outcome) {
  auto attempted = attempts_.extract(outcome.entry);
  SLUICE_ASSERT(!attempted.empty(), "an offer was settled that nobody attempted");
  auto& e = entries_.at(outcome.entry);
  auto* p = change_pool(attempted.mapped()); // null: a definition of this log entry has removed it
  if (outcome.state == waiting_state::waiting) {
    set_skipped(e, outcome.why);
    if (p != nullptr)
      with_pass([&](auto pass) { pass.refused(*p, e, outcome.why); });
    return e;
  }
  if (p != nullptr && p->next && outcome.state == waiting_state::offered) // it counts as offered from here on
    p->considered -= std::min(p->considered, e.wish.quantity);
  e.expires = outcome.expires;
  move(e, outcome.state);
  return e;
}

// ---- reading --------------------------------------------------------------------------------------------------------

const buyer_standing* waiting_lists::standing_of(const std::string& user) const {
  auto found = standings_.find(user);
  return found == standings_.end() ? nullptr : &found->second;
}

const waiting_entry* waiting_lists::find(entry_number number) const {
  auto found = entries_.find(number);
  return found == entries_.end() ? nullptr : &found->second;
}

const std::vector<entry_number>& waiting_lists::entries_of(const std::string& user) const {
  static const std::vector<entry_number> none;
  const auto& by_user = indexed().by_user;
  auto found = by_user.find(user);
  return found == by_user.end() ? none : found->second;
}

listed_entry waiting_lists::listed(entry_number number) const {
  listed_entry shown{entries_.at(number), 0};
  if (shown.entry.state == waiting_state::waiting) {
    const auto& numbers = indexed().waiting.at(shown.entry.list);
    shown.position =
        static_cast<std::uint32_t>(std::upper_bound(numbers.begin(), numbers.end(), number) - numbers.begin());
  }
  return shown;
}

waiting_list_reply waiting_lists::ask(const ask_waiting_list& q) const {
  waiting_list_reply reply;
  auto take = [&](const waiting_entry& e) {
    if (e.number <= q.after || (q.live_only && !is_live(e.state)) || (!q.area.empty() && e.wish.area != q.area) ||
        (!q.category.empty() && e.wish.category != q.category))
      return;
    reply.has_more = reply.entries.size() >= std::min(q.limit, ask_waiting_list::limit_max);
    if (!reply.has_more)
      reply.entries.push_back(listed(e.number));
  };
  if (!q.user.empty())
    for (auto number : entries_of(q.user))
      take(entries_.at(number));
  else
    for (auto next = entries_.upper_bound(q.after); next != entries_.end() && !reply.has_more; ++next)
      take(next->second);
  return reply;
}

} // namespace sluice::domain
