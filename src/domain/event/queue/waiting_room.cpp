#include "domain/event/queue/waiting_room.hpp"

#include "base/core/assert.hpp"
#include "base/core/time/earliest.hpp"
#include "domain/model/feature_level.hpp"
#include "domain/model/queue/lot_table.hpp"

#include <algorithm>
#include <ranges>
#include <utility>

namespace sluice::domain {

waiting_room::waiting_room(ticket_book book, std::map<ticket_number, visit> visits, absences absent, parties together,
                           lanes apart, const counters& saved, const admission_settings& settings)
    : book_{std::move(book)}, visits_{std::move(visits)}, count_{saved}, flow_{saved.flow}, absent_{std::move(absent)},
      parties_{std::move(together)}, lanes_{std::move(apart)}, settings_{settings} {
  for (const auto& [ticket, v] : visits_) {
    deadlines_.emplace(v.deadline, ticket);
    holders_ += v.holds ? 1 : 0;
    spare_visits_ += v.takes_spare ? 1 : 0;
    missed_ += v.is_missed ? 1 : 0;
    spare_missed_ += v.is_missed && v.takes_spare ? 1 : 0;
    if (v.back_since)
      returning_.insert(ticket);
    seekers_ += seekers_of(ticket, v);
  }
  for (const auto& [ticket, party] : parties_.all())
    if (book_.contains(ticket) && book_.state_of(ticket) == ticket_state::waiting)
      members_waiting_ += parties_.others_with(ticket);
}

std::vector<ticket_number> waiting_room::configure(log_time now, const admission_settings& settings) {
  settings_ = settings;
  flow_.configure(now, rate(), settings.batch_ms);
  count_.flow = flow_.saved();
  std::vector<ticket_number> back;
  auto first_away = [this] { return absent_.next_lapse() ? absent_.next_lapse()->second : absent_.first_ahead(); };
  if (settings.away_after_seconds == 0)
    while (auto away = first_away()) {
      back.push_back(*away);
      come_back(*away);
    }
  return back;
}

bool waiting_room::steer(log_time now, std::uint32_t users_per_minute) {
  auto wished = std::clamp(users_per_minute, settings_.slowest(), settings_.users_per_minute);
  if (!settings_.adaptive || wished == steered_rate())
    return false;
  count_.steered = wished == settings_.users_per_minute ? 0 : wished; // whatever that becomes
  flow_.configure(now, rate(), settings_.batch_ms);
  count_.flow = flow_.saved();
  return true;
}

bool waiting_room::set_cap(log_time now, std::uint32_t users_per_minute) {
  if (std::exchange(count_.cap, users_per_minute) == users_per_minute)
    return false;
  flow_.configure(now, rate(), settings_.batch_ms);
  count_.flow = flow_.saved();
  return true;
}

std::uint32_t waiting_room::rate() const {
  bool is_capped = count_.cap > 0;
  return is_capped ? std::min(count_.cap, steered_rate()) : steered_rate();
}

std::uint32_t waiting_room::steered_rate() const {
  if (!settings_.adaptive || count_.steered == 0)
    return settings_.users_per_minute;
  return std::clamp(count_.steered, settings_.slowest(), settings_.users_per_minute);
}

waiting_room::joined waiting_room::join(std::string_view user, log_time now, bool may_pass,
                                        const std::vector<std::string>& party, std::uint32_t lane,
                                        const overflow_pace& pace) {
  auto known = book_.find(user);
  if (known && !is_terminal(book_.state_of(known)))
    return {known, false, false};
  auto ticket = book_.append(user, now);
  ++count_.waiting;
  if (!party.empty() || lane > 0)
    changed_visits_.insert(ticket_book::chunk_of(ticket));
  for (const auto& friend_ : party)
    if (auto old = parties_.ticket_of(friend_)) {
      parties_.release(friend_);
      changed_visits_.insert(ticket_book::chunk_of(old));
    }
  parties_.add(ticket, party);
  members_waiting_ += parties_.others_with(ticket);
  if (lane > 0) {
    lanes_.join(ticket, lane, count_.turns, others() > 1); // one of them is the newcomer
    gone_.push_back(ticket);                               // for those who wait in no lane
  } else if (lanes_.is_used() && others() == 1) {
    lanes_.others_begin(count_.turns);
  }
  traffic{count_.rush}.joined(now, settings_.queue_above_per_minute);
  // Whoever waits goes first: only an empty line lets a newcomer through at once.
  bool is_next = is_overflow_lane(lane) ? pace && present() == 0 && lanes_.slowed() == 1
                                        : present() == 1 && !lanes_.has_released();
  bool passes = may_pass && is_next && returning_.empty() && room(now) > 0 && ripe(ticket, pace) <= now;
  if (passes)
    admit(ticket, now, pace);
  return {ticket, true, passes};
}

void waiting_room::release(ticket_number t) {
  lanes_.release(t, book_.last());
  changed_visits_.insert(ticket_book::chunk_of(t));
}

bool waiting_room::counts_already(std::string_view user, std::string_view with) const {
  auto known = book_.find(user);
  auto state = known ? book_.state_of(known) : ticket_state::left;
  auto shared = parties_.ticket_of(user);
  bool is_with_others = shared && (book_.user_of(shared) != with || !is_terminal(book_.state_of(shared)));
  return is_with_others || !is_terminal(state) || state == ticket_state::completed;
}

bool waiting_room::is_queued(std::string_view user) const {
  auto is_live = [&](ticket_number t) { return t && !is_terminal(book_.state_of(t)); };
  return is_live(book_.find(user)) || is_live(parties_.ticket_of(user));
}

void waiting_room::dissolve_party(ticket_number t) {
  parties_.end(t);
  changed_visits_.insert(ticket_book::chunk_of(t));
}

void waiting_room::restart_waiting(log_time now) {
  count_.restarted = now;
  for (auto t : returning_)
    if (auto& v = visits_.at(t); v.deadline < now + full_time_of(v))
      set_deadline(t, v, now + full_time_of(v));
}

std::vector<ended_ticket> waiting_room::expire(log_time now) {
  std::vector<ended_ticket> ended;
  while (!count_.suspended.visits && !deadlines_.empty() && deadlines_.begin()->first <= now) {
    auto t = deadlines_.begin()->second;
    auto& v = visits_.at(t);
    auto reason = v.claimed ? end_reason::visit_over : v.back_since ? end_reason::wait_limit : end_reason::turn_missed;
    if (v.back_since && count_.suspended.waiting)
      set_deadline(t, v, now + full_time_of(v));
    else
      ended.push_back(v.is_ending ? end(t, ticket_state::completed) : end(t, ticket_state::expired, reason));
  }
  if (!count_.suspended.waiting)
    expire_waiting(now, ended);
  else if (lanes_.slowed() > 0)
    move_head(); // or every search for the first one would pass a script's entries again
  return ended;
}

void waiting_room::expire_waiting(log_time now, std::vector<ended_ticket>& ended) {
  std::size_t lapsed = 0;
  auto next = [&]() -> std::optional<ticket_number> {
    if (auto away = absent_.next_lapse(); away && away_deadline(away->first) <= now)
      return away->second;
    // Tickets joined in number order, so the first is the oldest.
    if (!absent_.back().empty() && waiting_deadline(*absent_.back().begin()) <= now)
      return *absent_.back().begin();
    for (auto first : {lanes_.oldest(), absent_.first_ahead()})
      if (first && waiting_deadline(*first) <= now)
        return first;
    move_head();
    return count_.head <= book_.last() && waiting_deadline(count_.head) <= now ? std::optional{count_.head}
                                                                               : std::nullopt;
  };
  for (auto due = next(); due && lapsed < lapses_max; due = next(), ++lapsed)
    ended.push_back(
        end(*due, ticket_state::expired, waiting_deadline(*due) <= now ? end_reason::wait_limit : end_reason::away));
}

std::vector<ended_ticket> waiting_room::expire_all() {
  std::vector<ended_ticket> ended;
  while (!visits_.empty())
    ended.push_back(end(visits_.begin()->first, ticket_state::expired));
  for (std::size_t lapsed = 0; lapsed < lapses_max && count_.waiting > 0; ++lapsed) {
    move_head();
    auto t = absent_.all().empty() ? lanes_.oldest().value_or(count_.head) : absent_.all().begin()->first;
    ended.push_back(end(t, ticket_state::expired));
  }
  return ended;
}

std::vector<ticket_number> waiting_room::promote(log_time now, std::uint32_t most, bool counts_members,
                                                 const std::function<bool(ticket_number)>& loses_turn,
                                                 const overflow_pace& pace) {
  std::vector<ticket_number> admitted;
  auto is_awaited = [this] { return count_.waiting > absent_.away(); };
  if (!is_awaited())
    return admitted;
  traffic{count_.rush}.look(now, settings_.queue_above_per_minute);
  std::size_t lost = 0;
  for (auto left = room(now); left > 0 && most > 0 && lost < lapses_max && is_awaited();) {
    move_head();
    auto next = next_in_line(pace);
    if (!next || ripe(*next, pace) > now)
      break;
    if (loses_turn && loses_turn(*next)) {
      end(*next, ticket_state::expired);
      ++lost;
      continue;
    }
    --left;
    most -= std::min(most, counts_members ? people_of(*next) : 1);
    admitted.push_back(*next);
    admit(*next, now, pace);
  }
  if (!admitted.empty())
    last_batch_ = now;
  return admitted;
}

std::uint32_t waiting_room::tickets_for(std::uint32_t people) const {
  if (members_waiting_ == 0 || people == 0)
    return people;
  if (people >= count_.waiting + members_waiting_)
    return people - members_waiting_;
  constexpr std::uint32_t rows_max = 1'024; // this runs for every entry
  std::uint32_t tickets = 0;
  if (!lanes_.is_used() && absent_.back().empty()) {
    auto party = parties_.all().lower_bound(count_.head);
    for (auto t = count_.head; people > 0 && t <= book_.last() && t.value - count_.head.value < rows_max; ++t.value) {
      std::uint32_t size = 1;
      if (party != parties_.all().end() && party->first == t)
        size += static_cast<std::uint32_t>((party++)->second.others.size());
      if (book_.state_of(t) != ticket_state::waiting || absent_.is_away(t))
        continue;
      ++tickets;
      people -= std::min(people, size);
    }
  }
  std::uint64_t all = count_.waiting + members_waiting_;
  return tickets + static_cast<std::uint32_t>((std::uint64_t{people} * count_.waiting + all - 1) / all);
}

std::vector<ticket_number> waiting_room::all_in(ticket_state state, ticket_number after) const {
  std::vector<ticket_number> all;
  for (ticket_number t{after.value + 1}; t <= book_.last(); ++t.value)
    if (book_.state_of(t) == state)
      all.push_back(t);
  return all;
}

std::vector<ticket_number> waiting_room::draw(const std::string& seed, ticket_number entrants, log_time now) {
  auto order = order_of(seed, entrants, all_in(ticket_state::waiting));
  auto before = book_.last();
  for (auto t : order) {
    book_.set_state(t, ticket_state::drawn);
    move_entry(t, book_.append(std::string{book_.user_of(t)}, now)); // a copy: the book moves its texts
  }
  if (order.empty())
    move_head();
  else
    serve_after(before);
  return order;
}

void waiting_room::renumber(ticket_number from, ticket_number to) {
  book_.renumber(from, to);
  move_entry(from, to);
}

void waiting_room::move_entry(ticket_number from, ticket_number to) {
  if (!absent_.all().contains(from) && parties_.others_with(from) == 0 && !lanes_.has(from))
    return;
  auto away = absent_.is_away(from) ? std::optional{absent_.all().at(from)} : std::nullopt;
  absent_.end(from);
  if (away)
    absent_.leave(to, *away);
  if (lanes_.has(from))
    gone_.push_back(to);
  parties_.move(from, to);
  lanes_.move(from, to, away.has_value());
  changed_visits_.insert(ticket_book::chunk_of(from));
  changed_visits_.insert(ticket_book::chunk_of(to));
}

void waiting_room::serve_after(ticket_number last) {
  count_.now_serving = std::max(count_.now_serving, last);
  count_.head = {last.value + 1};
  move_head();
}

std::vector<ticket_number> waiting_room::mark_away(const std::vector<ticket_number>& tickets, log_time now,
                                                   bool awaits_turn) {
  std::vector<ticket_number> away;
  if (settings_.away_after_seconds == 0)
    return away;
  for (auto t : tickets) {
    if (!book_.contains(t) || book_.state_of(t) != ticket_state::waiting || absent_.is_away(t))
      continue;
    if (!awaits_turn)
      absent_.leave(t, {std::min(now + away_ttl(), waiting_deadline(t))});
    else if (lanes_.has(t) || t > count_.now_serving)
      absent_.leave(t, {.ahead_in = lanes_.lane_of(t)});
    else
      pass(t, now);
    lanes_.leave(t);
    changed_visits_.insert(ticket_book::chunk_of(t));
    away.push_back(t);
  }
  return away;
}

void waiting_room::pass(ticket_number t, log_time now) {
  std::chrono::seconds kept{settings_.kept_away_seconds()};
  absent_.leave(t, {std::min(now + kept, waiting_deadline(t))});
  changed_visits_.insert(ticket_book::chunk_of(t));
}

bool waiting_room::come_back(ticket_number t) {
  if (!absent_.is_away(t))
    return false;
  bool is_apart = lanes_.has(t);
  auto waited = others();
  absent_.come_back(t, !is_apart && t < count_.now_serving);
  if (is_apart) {
    lanes_.come_back(t, count_.turns, waited > 0);
  } else if (!absent_.back().contains(t)) {
    count_.head = std::min(count_.head, t);
    if (lanes_.is_used() && waited == 0)
      lanes_.others_begin(count_.turns);
  }
  changed_visits_.insert(ticket_book::chunk_of(t));
  return true;
}

const visit& waiting_room::claim(ticket_number t, entry_time now, const admission_id& id, bool is_background) {
  auto& v = visits_.at(t);
  if (v.claimed)
    return v;
  auto delay = is_background ? std::max(v.deadline, now.log) - now.log : milliseconds{};
  auto ttl = delay + std::chrono::seconds{settings_.visit_seconds()};
  deadlines_.erase({v.deadline, t});
  bool frees_party = now.level >= queue_rules_level && parties_.others_with(t) > 0;
  v = {true,  now.log + ttl, id, now.wall, now.wall + ttl, false, v.served, frees_party, limit_of(v, now.log + delay),
       false, v.takes_spare};
  deadlines_.emplace(v.deadline, t);
  book_.set_state(t, ticket_state::active);
  changed_visits_.insert(ticket_book::chunk_of(t));
  return v;
}

bool waiting_room::renew(ticket_number t, entry_time now) {
  auto found = visits_.find(t);
  return found != visits_.end() && found->second.claimed && restart(t, found->second, now);
}

bool waiting_room::end_soon(ticket_number t, entry_time now, milliseconds grace) {
  auto found = visits_.find(t);
  if (found == visits_.end() || !found->second.claimed || found->second.is_ending)
    return false;
  auto& v = found->second;
  v.is_ending = true;
  move_deadline(t, v, now, std::min(v.deadline, now.log + grace));
  return true;
}

std::vector<ticket_number> waiting_room::restart_visits(entry_time now) {
  std::vector<ticket_number> moved;
  for (auto& [ticket, v] : visits_) {
    if (std::exchange(v.limit, std::nullopt))
      changed_visits_.insert(ticket_book::chunk_of(ticket));
    if (v.kept_until)
      keep_turn(ticket, v.back_since.value_or(now.log));
    if (restart(ticket, v, now) && !v.back_since)
      moved.push_back(ticket);
  }
  return moved;
}

std::optional<log_time> waiting_room::limit_of(const visit& v, log_time now) const {
  if (settings_.max_visit_seconds == 0)
    return v.limit;
  auto limit = now + std::chrono::seconds{settings_.max_visit_seconds};
  return std::min(limit, v.limit.value_or(limit));
}

bool waiting_room::restart(ticket_number t, visit& v, entry_time now) {
  auto limit = v.claimed ? limit_of(v, now.log) : std::nullopt;
  auto deadline = std::min(now.log + full_time_of(v), limit.value_or(log_time::max()));
  if (v.deadline >= deadline || v.is_ending)
    return false;
  v.limit = limit;
  move_deadline(t, v, now, deadline);
  return true;
}

void waiting_room::move_deadline(ticket_number t, visit& v, entry_time now, log_time deadline) {
  if (v.claimed)
    v.expires_at = now.wall + (deadline - now.log);
  set_deadline(t, v, deadline);
}

void waiting_room::set_deadline(ticket_number t, visit& v, log_time deadline) {
  deadlines_.erase({v.deadline, t});
  v.deadline = deadline;
  deadlines_.emplace(v.deadline, t);
  changed_visits_.insert(ticket_book::chunk_of(t));
}

ended_ticket waiting_room::end(ticket_number t, ticket_state state, end_reason reason) {
  auto before = book_.state_of(t);
  SLUICE_ASSERT(!is_terminal(before) && is_terminal(state), "a ticket ends once");
  bool frees_party = before != ticket_state::active || visits_.at(t).frees_party;
  if (before == ticket_state::waiting) {
    --count_.waiting;
    members_waiting_ -= parties_.others_with(t);
    gone_.push_back(t);
    if (absent_.all().contains(t) || lanes_.has(t))
      changed_visits_.insert(ticket_book::chunk_of(t));
    absent_.end(t);
    lanes_.end(t);
  } else {
    drop_visit(t);
  }
  count_.completed_total += state == ticket_state::completed ? 1 : 0;
  if (frees_party && parties_.others_with(t) > 0)
    dissolve_party(t);
  book_.set_state(t, state);
  return {t, state, before == ticket_state::active, reason};
}

void waiting_room::note_holding(ticket_number t, bool holds) {
  auto found = visits_.find(t);
  if (found == visits_.end() || found->second.holds == holds)
    return;
  found->second.holds = holds;
  holders_ += holds ? 1 : ~0u;
  changed_visits_.insert(ticket_book::chunk_of(t));
}

void waiting_room::note_served(ticket_number t, std::uint32_t served) {
  auto found = visits_.find(t);
  if (found == visits_.end() || found->second.served == served)
    return;
  seekers_ -= seekers_of(t, found->second);
  found->second.served = served;
  seekers_ += seekers_of(t, found->second);
  changed_visits_.insert(ticket_book::chunk_of(t));
}

const visit* waiting_room::visit_of(ticket_number t) const {
  auto found = visits_.find(t);
  return found == visits_.end() ? nullptr : &found->second;
}

bool waiting_room::is_full(bool for_overflow) const {
  if (!for_overflow && present() == 0 && absent_.first_ahead())
    return false; // only a newcomer's admission starts the timeouts of those who are away
  return settings_.max_waiting_users != 0 &&
         count_.waiting - (for_overflow ? 0 : lanes_.waiting_in_overflow()) >= settings_.max_waiting_users;
}

std::optional<log_time> waiting_room::next_deadline(log_time now, bool may_pass, const overflow_pace& pace) const {
  std::optional<log_time> next;
  if (!deadlines_.empty() && !count_.suspended.visits)
    keep_earliest(next, deadlines_.begin()->first);
  if (!count_.suspended.waiting) {
    if (auto away = absent_.next_lapse())
      keep_earliest(next, away_deadline(away->first));
    if (!absent_.back().empty())
      keep_earliest(next, waiting_deadline(*absent_.back().begin()));
    for (auto first : {lanes_.oldest(), absent_.first_ahead(), first_present()})
      if (first)
        keep_earliest(next, waiting_deadline(*first));
  }
  auto passes = may_pass ? next_in_line(pace) : std::nullopt;
  auto from = may_pass && !returning_.empty() ? now : passes ? ripe(*passes, pace) : log_time::max();
  if (from != log_time::max() && (active() < cap() || is_free_for_all())) {
    // One pulse a batch, however fast the credit trickles in.
    auto spaced = last_batch_ ? *last_batch_ + milliseconds{settings_.batch_ms} : now;
    keep_earliest(next, std::max({is_free_for_all() ? now : flow_.next(now), spaced, from}));
  }
  return next;
}

std::optional<log_time> waiting_room::deadline_of(ticket_number t, log_time resumption) const {
  if (const auto* v = visit_of(t)) {
    bool is_kept = v->kept_until && !v->back_since;
    auto deadline = is_kept ? std::max(v->deadline, *v->kept_until) : v->deadline;
    auto length = is_kept ? milliseconds{std::chrono::seconds{settings_.kept_away_seconds()}} : full_time_of(*v);
    return count_.suspended.visits ? std::max(deadline, resumption + length) : deadline;
  }
  if (book_.state_of(t) != ticket_state::waiting)
    return std::nullopt;
  milliseconds ttl = std::chrono::seconds{settings_.waiting_ttl_seconds};
  bool is_away = absent_.is_away(t) && !absent_.all().at(t).ahead_in;
  auto deadline = is_away ? away_deadline(absent_.all().at(t).until) : waiting_deadline(t);
  if (!count_.suspended.waiting)
    return deadline;
  return std::max(deadline, resumption + (is_away ? std::min(away_ttl(), ttl) : ttl));
}

milliseconds waiting_room::away_ttl() const {
  return std::chrono::seconds{settings_.away_seconds()};
}

// Both keep the order of the deadlines, so a restart touches no ticket.

log_time waiting_room::waiting_deadline(ticket_number t) const {
  auto since = book_.joined(t);
  return std::max(since, count_.restarted.value_or(since)) + std::chrono::seconds{settings_.waiting_ttl_seconds};
}

log_time waiting_room::away_deadline(log_time until) const {
  if (!count_.restarted)
    return until;
  milliseconds waiting_ttl = std::chrono::seconds{settings_.waiting_ttl_seconds};
  return std::max(until, *count_.restarted + std::min(away_ttl(), waiting_ttl));
}

milliseconds waiting_room::full_time_of(const visit& v) const {
  if (v.is_missed)
    return std::chrono::seconds{v.back_since ? settings_.waiting_ttl_seconds : settings_.kept_away_seconds()};
  return std::chrono::seconds{v.claimed ? settings_.visit_seconds() : settings_.claim_window_seconds};
}

std::uint32_t waiting_room::people_of(ticket_number t) const {
  return 1 + parties_.others_with(t);
}

std::uint32_t waiting_room::seekers_of(ticket_number t, const visit& v) const {
  auto people = v.is_missed ? 0 : people_of(t);
  return people - std::min(people, v.served);
}

std::vector<ticket_number> waiting_room::take_gone() {
  return std::exchange(gone_, {});
}

std::vector<ticket_number> waiting_room::all_gone(bool is_renumbering) const {
  std::vector<ticket_number> gone;
  // Chunk by chunk: a line may be a million long, and its event answers nobody meanwhile.
  const auto& chunks = book_.chunks();
  auto from = count_.now_serving.value; // one before the first
  for (auto chunk = from / ticket_chunk::capacity; chunk < chunks.size(); ++chunk) {
    const auto& states = chunks[chunk]->states;
    auto before = chunk * ticket_chunk::capacity;
    for (auto row = from > before ? from - before : 0; row < states.size(); ++row)
      if (ticket_number t{before + row + 1};
          states[row] == ticket_state::waiting ? lanes_.has(t) : !is_renumbering || states[row] != ticket_state::drawn)
        gone.push_back(t);
  }
  return gone;
}

std::vector<std::uint32_t> waiting_room::take_waits() {
  return std::exchange(waits_, {});
}

waiting_room::turnover waiting_room::take_turnover() {
  return std::exchange(turnover_, {});
}

std::set<std::uint32_t> waiting_room::take_changed_visits() {
  return std::exchange(changed_visits_, {});
}

std::uint32_t waiting_room::cap() const {
  return settings_.max_active_users;
}

std::uint32_t waiting_room::room(log_time now) const {
  if (is_free_for_all())
    return lapses_max; // a million at once would hold up one entry; the rest follow with the next batch
  return active() >= cap() ? 0 : std::min(flow_.available(now), cap() - active());
}

log_time waiting_room::ripe(ticket_number t, const overflow_pace& pace) const {
  bool all_queue = !is_free_for_all() && (settings_.mode == admission_mode::always || count_.rush.queues);
  auto from = all_queue ? book_.joined(t) + milliseconds{settings_.batch_ms} : log_time{};
  auto lane = lanes_.lane_of(t);
  if (!is_overflow_lane(lane) || is_free_for_all())
    return from;
  if (pace)
    return lanes_.is_released(t) ? from : std::max(from, pace(t));
  const auto& admitted = count_.overflow_admitted;
  log_time last{milliseconds{admitted.empty() ? 0 : admitted[lane - first_overflow_lane]}};
  return std::max(from, std::max(book_.joined(t), last) + overflow_interval_);
}

std::vector<std::uint32_t> waiting_room::overflow_waits(log_time now) const {
  std::vector<std::uint32_t> waits(lanes_.slowed() > 0 ? overflow_lanes : 0);
  for (std::uint32_t i = 0; i < waits.size(); ++i)
    if (auto lane = first_overflow_lane + i; lanes_.present_in(lane) > 0)
      waits[i] = static_cast<std::uint32_t>((std::max(ripe(lanes_.first_in(lane)), now) - now).count());
  return waits;
}

std::optional<ticket_number> waiting_room::first_present() const {
  if (others() == 0)
    return std::nullopt;
  auto t = count_.head;
  while (book_.state_of(t) != ticket_state::waiting || absent_.is_away(t) || lanes_.has(t))
    ++t.value;
  return t;
}

/// Past those who ended, and past those who are away: they go first once they are back.
void waiting_room::move_head() {
  count_.head = first_present().value_or(ticket_number{book_.last().value + 1});
}

std::optional<ticket_number> waiting_room::next_in_line(const overflow_pace& pace) const {
  if (!absent_.back().empty())
    return *absent_.back().begin();
  auto other = lanes_.next(count_.turns, others() > 0);
  if (auto released = lanes_.has_released() ? lanes_.released_before({other, first_present()}) : std::nullopt)
    return released;
  if (other)
    return other;
  if (others() > 0 || lanes_.slowed() == 0)
    return first_present();
  auto rank = [&](std::uint32_t lane) { // the lanes take spare stock in turn
    const auto& admitted = count_.overflow_admitted;
    return std::pair{ripe(lanes_.first_in(lane), pace),
                     pace && !admitted.empty() ? admitted[lane - first_overflow_lane] : 0};
  };
  auto awaited = std::views::iota(first_overflow_lane, first_overflow_lane + overflow_lanes) |
                 std::views::filter([this](std::uint32_t lane) { return lanes_.present_in(lane) > 0; });
  return lanes_.first_in(*std::ranges::min_element(awaited, {}, rank));
}

void waiting_room::take_credit(log_time now) {
  if (is_free_for_all())
    return;
  flow_.take(now, 1);
  count_.flow = flow_.saved();
}

void waiting_room::admit(ticket_number t, log_time now, const overflow_pace& pace) {
  take_credit(now);
  --count_.waiting;
  members_waiting_ -= parties_.others_with(t);
  seekers_ += people_of(t);
  ++count_.admitted_total;
  turnover_.admitted.push_back(t);
  auto lane = lanes_.lane_of(t);
  bool is_by_share = pace && is_overflow_lane(lane); // not in the lane's order, so nobody there has missed a turn
  bool takes_spare = is_by_share && !lanes_.is_released(t);
  for (auto away = absent_.first_ahead(lane); !is_by_share && away && *away < t; away = absent_.first_ahead(lane))
    pass(*away, now);
  if (is_overflow_lane(lane)) {
    auto& admitted = count_.overflow_admitted;
    admitted.resize(overflow_lanes);
    std::int64_t time = now.time_since_epoch().count();
    admitted[lane - first_overflow_lane] = is_by_share ? std::max(time, std::ranges::max(admitted) + 1) : time;
  } else if (lanes_.is_used()) {
    lanes_.count_turn(t, count_.turns);
  }
  if (lanes_.has(t)) {
    lanes_.end(t);
  } else {
    SLUICE_ASSERT(t > count_.now_serving || absent_.back().contains(t), "the line went backwards");
    count_.now_serving = std::max(count_.now_serving, t);
  }
  absent_.end(t);
  auto deadline = now + std::chrono::seconds{settings_.claim_window_seconds};
  visits_.emplace(t, visit{.deadline = deadline, .takes_spare = takes_spare});
  spare_visits_ += takes_spare ? 1 : 0;
  deadlines_.emplace(deadline, t);
  book_.set_state(t, ticket_state::admitted);
  changed_visits_.insert(ticket_book::chunk_of(t));
  waits_.push_back(static_cast<std::uint32_t>((now - book_.joined(t)).count()));
}

void waiting_room::drop_visit(ticket_number t) {
  auto found = visits_.find(t);
  SLUICE_ASSERT(found != visits_.end(), "a ticket inside has no visit");
  deadlines_.erase({found->second.deadline, t});
  holders_ -= found->second.holds ? 1 : 0;
  spare_visits_ -= found->second.takes_spare ? 1 : 0;
  seekers_ -= seekers_of(t, found->second);
  if (found->second.is_missed)
    set_missed(found->second, false);
  else
    turnover_.vacated.push_back(t);
  returning_.erase(t);
  visits_.erase(found);
  changed_visits_.insert(ticket_book::chunk_of(t));
}

} // namespace sluice::domain
