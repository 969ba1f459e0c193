// What a late opening, a pause or a new date means for the people of an event: their timeouts run only while they could
// enter, and they are told when the schedule changes.
#include "base/core/planted.hpp"
#include "domain/event/event.hpp"

#include <algorithm>
#include <utility>

namespace sluice::domain {

// ---- timeouts -------------------------------------------------------------------------------------------------------

void event::suspend_timeouts(const moment& at, effects& out) {
  if (at.now.level < queue_rules_level)
    return;
  auto p = phase(at.now.wall);
  bool is_early = p == event_phase::scheduled || p == event_phase::prequeue ||
                  (p == event_phase::paused && head_.raffle.at == raffle_state::stage::closed);
  waiting_room::suspension wanted{(is_early || p == event_phase::paused) && !is_planted(planted::expires_while_held),
                                  is_early && !is_planted(planted::keeps_turn_when_postponed)};
  auto before = room_.suspend(wanted);
  if (p == event_phase::closed)
    return;
  if (before.waiting && !wanted.waiting)
    room_.restart_waiting(at.now.log);
  if (before.visits && !wanted.visits)
    restart_visits(at, out);
}

void event::restart_visits(const moment& at, effects& out) {
  constexpr std::size_t tickets_per_record = 10'000;
  visits_renewed renewed;
  for (auto t : room_.restart_visits(at.now)) {
    const auto& v = *room_.visit_of(t);
    if (v.claimed) {
      renewed.tickets.push_back(t);
      if (definition().sells())
        open_session(t, v, {}, out);
      if (renewed.tickets.size() == tickets_per_record)
        out.push_back(fact{std::exchange(renewed, {})});
    } else {
      call_user(at, t, out);
    }
  }
  if (!renewed.tickets.empty())
    out.push_back(fact{std::move(renewed)});
}

log_time event::earliest_resumption(const entry_time& now) const {
  const auto& opens = definition().sale_opens_at;
  return opens && *opens > now.wall && !head_.opened_by_hand ? now.log + (*opens - now.wall) : now.log;
}

// ---- a changed schedule ---------------------------------------------------------------------------------------------

void event::note_rescheduled(const moment& at, const event_definition& before, const std::string& by, effects& out) {
  const auto& d = definition();
  schedule_change change{before.starts_at, d.starts_at, before.sale_opens_at, d.sale_opens_at};
  if (at.now.level < queue_rules_level || (!change.start_moved() && !change.opening_moved()))
    return;
  const char* moved = !change.opening_moved() ? "startsAt"
                      : change.start_moved()  ? "startsAt, sale.opensAt"
                                              : "sale.opensAt";
  out.push_back(
      fact{event_changed{"rescheduled", d.admission.users_per_minute, d.admission.max_active_users, by, moved}});
  auto is_ahead = [&](const std::optional<wall_time>& opens) { return opens && *opens > at.now.wall; };
  bool concerns_queue = change.start_moved() || is_ahead(change.opens_before) || is_ahead(change.opens_at);
  if (d.notices == notice_languages::off || (!concerns_queue && !head_.announcement))
    return;
  bool tells_buyers = change.start_moved();
  if (const auto& unfinished = head_.announcement) { // some people only know the schedule from before that one
    change.starts_before = unfinished->change.starts_before;
    change.opens_before = unfinished->change.opens_before;
    tells_buyers = tells_buyers || unfinished->tells_buyers;
  }
  head_.announcement =
      announcement_walk{change, tells_buyers, {}, room_.book().last(), std::nullopt, at.now.log + milliseconds{1}};
}

void event::continue_announcement(const moment& at, effects& out) {
  if (head_.cancellation || definition().notices == notice_languages::off)
    head_.announcement.reset();
  if (!head_.announcement || at.now.log < head_.announcement->due)
    return;
  auto& walk = *head_.announcement;
  walk.due = at.now.log + announcement_step;
  const auto& book = room_.book();
  bool is_closed = phase(at.now.wall) == event_phase::closed;
  auto rows = announcement_rows;
  // Notices of turns share the feed with these, and are worthless if they wait behind a backlog.
  std::uint32_t people = may_pass(at.now.wall) && room_.present() > 0 ? 5 : 100;
  for (; rows > 0 && people > 0 && walk.done < walk.last; --rows) {
    ++walk.done.value;
    auto user = book.user_of(walk.done);
    auto latest = book.find(user);
    // A person's last row stands for all of them. If that is beyond the walk, the row that a draw replaced does. After a
    // new join, nothing says which row was the last, so each one counts.
    bool is_from_draw = latest > head_.raffle.replaced && latest <= head_.raffle.given;
    bool is_replaced = latest > walk.last && (!is_from_draw || book.state_of(walk.done) == ticket_state::drawn);
    if (latest != walk.done && !is_replaced)
      continue;
    announce_to(std::string{user}, is_closed || is_terminal(book.state_of(latest)) ? ticket_number{} : latest, out);
    --people;
  }
  auto next = walk.after ? head_.restored.upper_bound(*walk.after) : head_.restored.begin();
  for (; rows > 0 && people > 0 && next != head_.restored.end(); --rows, ++next) {
    walk.after = next->first;
    const auto& [reservation, user] = next->second;
    if (next->first == reservation && !user.empty() && !book.find(user) && walk.tells_buyers) {
      out.push_back(tell{entity_ref::of_session(number_, user), event_rescheduled{walk.change, {}, reservation}});
      --people;
    }
  }
  if (walk.done == walk.last && next == head_.restored.end())
    head_.announcement.reset();
}

void event::announce_to(std::string user, ticket_number live, effects& out) const {
  const auto& walk = *head_.announcement;
  if (walk.tells_buyers && head_.sold > 0) // only the session knows whether they have a booking
    out.push_back(tell{entity_ref::of_session(number_, std::move(user)), event_rescheduled{walk.change, live}});
  else if (live)
    out.push_back(fact{user_rescheduled{std::move(user), walk.change, live}});
}

} // namespace sluice::domain
