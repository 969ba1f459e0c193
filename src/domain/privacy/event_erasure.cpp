// The event's side of an erasure. It is atomic, since all of it happens in one log entry:
//
//   superstep 1   the users leave the queue and the waiting lists; their sessions wake up
//   n             everything else in the entry is done; the event asks the sessions for their states
//   n + 2         the event renames the users whose sessions agreed, and writes the feed record
//   n + 3         the aliases' sessions take over the states, and party partners learn the aliases
//
// From superstep n on only names change, so no chain of messages begins there.
#include "base/core/planted.hpp"
#include "domain/event/event.hpp"
#include "domain/privacy/personal_fields.hpp"
#include "domain/privacy/retention.hpp"
#include "domain/session/session.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace sluice::domain {

namespace {

bool is_well_formed(const erase_users& c) {
  std::set<std::string_view> aliases;
  return c.users.size() <= erase_users::users_max && std::ranges::all_of(c.users, [&](const renaming& r) {
           return !r.user.empty() && r.user.find('\0') == std::string::npos && !is_restored_owner(r.user) &&
                  is_alias(r.alias) && r.alias != r.user && aliases.insert(r.alias).second;
         });
}

/// The users of the command whom no earlier copy of it has erased.
alias_table not_yet_erased(const erase_users& c, const event_head& head, const ticket_book& book) {
  std::set<std::string_view> owners;
  for (const auto& [id, entry] : head.restored)
    if (is_alias(entry.user))
      owners.insert(entry.user);
  alias_table aliases;
  for (const auto& [user, alias] : c.users)
    if (!book.find(alias) && !owners.contains(alias))
      aliases.emplace(user, alias);
  return aliases;
}

} // namespace

void event::on(const moment& at, const erase_users& c, effects& out) {
  if (!is_well_formed(c))
    return out.push_back(answer{refusal{errc::bad_value, "the erasure's users or aliases are not valid", {}}});
  if (auto ends = retention_ends(definition(), head_.last_sale); c.is_retention && (!ends || at.now.wall < *ends))
    return out.push_back(answer{refusal{errc::action_not_allowed, "the retention period has not passed", {}}});
  auto attempt = std::make_shared<erasure_attempt>();
  attempt->round = c.round;
  attempt->by = clipped(c.by, reason_max);
  bool is_closed = phase(at.now.wall) == event_phase::closed;
  for (const auto& [user, alias] : not_yet_erased(c, head_, room_.book())) {
    if (c.is_retention && !is_closed && room_.is_queued(user)) {
      attempt->blocked.push_back(alias); // nobody asked for this erasure, so it takes nobody's turn away
      continue;
    }
    attempt->aliases.emplace(user, alias);
    withdraw(user, !is_closed, out);
    out.push_back(tell{entity_ref::of_session(number_, user), prepare_erasure{}});
  }
  on(at, deferred_erasure{std::move(attempt), steps_to_wait(at, removal_steps - 1)}, out);
}

void event::withdraw(const std::string& user, bool from_queue, effects& out) {
  if (auto t = room_.book().find(user); t && from_queue)
    if (auto state = room_.book().state_of(t); state == ticket_state::waiting || state == ticket_state::admitted)
      conclude(t, ticket_state::left, out);
  if (auto party = room_.together().ticket_of(user)) // see prepare_erasure
    out.push_back(tell{entity_ref::of_session(number_, std::string{room_.book().user_of(party)}), pulse{}});
  if (!head_.lists.was_used())
    return;
  for (auto number : std::vector{head_.lists.entries_of(user)})
    if (head_.lists.find(number)->state == waiting_state::waiting && !head_.lists.is_attempted(number))
      end_entry(number, waiting_state::removed, {}, out);
}

void event::on(const moment& at, const deferred_erasure& t, effects& out) {
  if (t.steps > 0)
    return put_off(at, tell{entity_ref::of_event(number_), deferred_erasure{t.attempt, t.steps - 1}}, out);
  if (mid_entry() || erasing_.index == at.index)
    return out.push_back(answer{refusal{errc::node_not_ready, "the event is being changed; try again", {}}});
  erasing_ = {at.index, t.attempt, {}};
  for (const auto& [user, alias] : t.attempt->aliases)
    out.push_back(tell{entity_ref::of_session(number_, user), release_session{}});
  if (t.attempt->aliases.empty())
    finish_erasure(out);
}

void event::on(const moment&, const session_released& t, effects& out) {
  erasing_.released.push_back(t);
  if (erasing_.attempt && erasing_.released.size() == erasing_.attempt->aliases.size())
    finish_erasure(out);
}

void event::finish_erasure(effects& out) {
  auto attempt = std::exchange(erasing_.attempt, nullptr);
  auto released = std::exchange(erasing_.released, {});
  bool keeps_marks = definition().shows_order() || !head_.order_statement.empty() || head_.raffle.entrants;
  erasure_reply result{attempt->blocked, keeps_marks};
  users_erased record{.event = number_, .round = attempt->round, .by = attempt->by, .keeps_marks = keeps_marks};
  auto aliases = std::make_shared<alias_table>();
  for (const auto& [user, state] : released) {
    const auto& alias = attempt->aliases.at(user);
    if (!state) {
      result.blocked.push_back(alias);
      continue;
    }
    aliases->emplace(user, alias);
    record.users.push_back({user, alias});
    ++record.count;
  }
  out.push_back(answer{std::move(result)});
  if (aliases->empty())
    return;
  out.push_back(fact{std::move(record)});
  move_sessions(released, aliases, out);
  room_.rename(*aliases);
  head_.lists.rename(*aliases);
  if (!is_planted(planted::erasure_forgets_owner))
    for (auto& [id, entry] : head_.restored)
      replace_by_alias(entry.user, *aliases);
}

void event::move_sessions(const std::vector<session_released>& released,
                          const std::shared_ptr<const alias_table>& aliases, effects& out) const {
  std::set<std::string> partners;
  for (const auto& [user, state] : released) {
    if (!state)
      continue;
    partners.merge(partners_in(*state));
    if (auto party = room_.together().ticket_of(user))
      partners.emplace(room_.book().user_of(party));
    auto moved = std::make_shared<session_state>(*state);
    anonymise(*moved);
    replace_partners(*moved, *aliases);
    if (!moved->empty())
      out.push_back(tell{entity_ref::of_session(number_, aliases->at(user)), adopt_session{std::move(moved)}});
  }
  for (const auto& partner : partners)
    if (!aliases->contains(partner) && !is_planted(planted::erasure_skips_partners))
      out.push_back(tell{entity_ref::of_session(number_, partner), rename_partners{aliases}});
}

// ---- retention ------------------------------------------------------------------------------------------------------

std::optional<wall_time> event::retention_due() const {
  auto ends = retention_ends(definition(), head_.last_sale);
  const auto& applied = head_.retention;
  if (!ends || !applied)
    return ends;
  if (applied->last_entry == room_.book().last() && applied->last_sale == head_.last_sale)
    return std::nullopt;
  return std::max(*ends, applied->at + std::chrono::seconds{definition().retention_seconds});
}

void event::on(const moment& at, const note_retention& c, effects& out) {
  if (auto due = retention_due(); due && *due <= at.now.wall)
    head_.retention = applied_retention{at.now.wall, c.last_entry, head_.last_sale};
  out.push_back(answer{done{}});
}

} // namespace sluice::domain
