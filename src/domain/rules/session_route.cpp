// The session's steps of a routed hold, and its share of the event's counts of ticket types.
#include "base/core/assert.hpp"
#include "base/core/planted.hpp"
#include "domain/session/session.hpp"

#include <algorithm>
#include <utility>

namespace sluice::domain {

void session::begin_hold(const moment&, hold_spec wish, effects& out) {
  asked_hold asked;
  asked.wish = std::move(wish);
  asked.total = total_alone(asked.wish);
  auto id = asked.wish.hold;
  auto [added, is_new] = asking_.emplace(id, std::move(asked));
  SLUICE_ASSERT(is_new, "a hold id was used twice");
  ask_event(added->second, out);
}

void session::ask_event(asked_hold& asked, effects& out) {
  asked.stage = hold_stage::at_event;
  route_hold t{user_, asked.wish};
  for (const auto& [id, h] : state_.holds)
    t.has.insert(t.has.end(), h.parts.begin(), h.parts.end());
  for (const auto& [id, r] : state_.reservations)
    if (counts_against_limit(r))
      t.has.insert(t.has.end(), r.parts.begin(), r.parts.end());
  for (const auto& [id, other] : asking_)
    if (other.stage == hold_stage::direct)
      t.asked.insert(t.asked.end(), other.wish.parts.begin(), other.wish.parts.end());
    else if (id != asked.wish.hold)
      t.pending.push_back(id);
  t.groups = state_.groups;
  t.total = asked.total;
  t.is_shared = !state_.shares.holds.empty();
  out.push_back(tell{entity_ref::of_event(event_), std::move(t)});
}

void session::on(const moment& at, const hold_routed& t, effects& out) {
  auto asked = asking_.find(t.hold);
  SLUICE_ASSERT(asked != asking_.end() && asked->second.stage == hold_stage::at_event,
                "the event routed what nobody asked for");
  auto& a = asked->second;
  a.stage = hold_stage::routed;
  a.routed = t;
  a.outstanding = t.asked + 1;
  add_tickets(state_.types_counted, t.parts);
  settle_hold(at, asked, out);
}

void session::note_held(const hold_spec& wish, const session_hold& h, effects& out) const {
  out.push_back(
      fact{items_held{wish.hold, user_, wish.purpose, h.parts, wish.gives, state_.groups, wish.terms.ignores_limits}});
}

void session::on(const moment&, const groups_granted& t, effects&) {
  for (const auto& group : t.revoked)
    std::erase(state_.groups, group);
  for (const auto& group : t.groups)
    if (std::find(state_.groups.begin(), state_.groups.end(), group) == state_.groups.end())
      state_.groups.push_back(group);
}

void session::tell_types(effects& out) {
  type_counts has;
  for (const auto& [id, h] : state_.holds)
    add_tickets(has, h.parts);
  for (const auto& [id, asked] : asking_)
    add_tickets(has, asked.routed.parts);
  for (const auto& [id, r] : state_.reservations)
    if (counts_against_limit(r))
      add_tickets(has, !r.bought.empty() && is_planted(planted::quota_keeps_returned) ? r.bought : r.parts);
  if (has == state_.types_counted)
    return;
  types_changed changed{has};
  add_tickets(changed.by, state_.types_counted, -1);
  state_.types_counted = std::move(has);
  out.push_back(tell{entity_ref::of_event(event_), std::move(changed)});
}

} // namespace sluice::domain
