#include "domain/event/privacy/event_erasure.hpp"

#include "domain/event/deferral.hpp"
#include "domain/model/privacy/retention.hpp"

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
alias_table not_yet_erased(const erase_users& c, const owner_directory& directory, const ticket_book& book) {
  std::set<std::string_view> owners;
  for (const auto& [id, entry] : directory.restored())
    if (is_alias(entry.user))
      owners.insert(entry.user);
  alias_table aliases;
  for (const auto& [user, alias] : c.users)
    if (!book.find(alias) && !owners.contains(alias))
      aliases.emplace(user, alias);
  return aliases;
}

void move_sessions(event_context& ctx, const waiting_room& room, const std::vector<session_released>& released,
                   const std::shared_ptr<const alias_table>& aliases) {
  std::set<std::string> partners;
  for (const auto& one : released) {
    if (!one.state)
      continue;
    partners.insert_range(one.partners);
    if (auto party = room.together().ticket_of(one.user))
      partners.emplace(room.book().user_of(party));
    if (!one.is_empty)
      ctx.send_to_session(aliases->at(one.user), adopt_session{one.state, aliases});
  }
  for (const auto& partner : partners)
    if (!aliases->contains(partner))
      ctx.send_to_session(partner, rename_partners{aliases});
}

} // namespace

void event_erasure::start(event_context& ctx, const targets& in, const erase_users& c, event_phase phase,
                          wall_time last_sale) {
  if (!is_well_formed(c))
    return ctx.refuse(errc::bad_value, "the erasure's users or aliases are not valid");
  if (auto ends = retention_ends(ctx.definition(), last_sale); c.is_retention && (!ends || ctx.now().wall < *ends))
    return ctx.refuse(errc::action_not_allowed, "the retention period has not passed");
  auto attempt = std::make_shared<erasure_attempt>();
  attempt->round = c.round;
  attempt->by = clipped(c.by, reason_max);
  bool is_closed = phase == event_phase::closed;
  const auto& room = in.queue.room();
  for (const auto& [user, alias] : not_yet_erased(c, in.owners, room.book())) {
    if (c.is_retention && !is_closed && room.is_queued(user)) {
      attempt->blocked.push_back(alias); // nobody asked for this erasure, so it takes nobody's turn away
      continue;
    }
    attempt->aliases.emplace(user, alias);
    if (!is_closed)
      in.queue.withdraw(ctx, user, in.waitlists);
    if (auto party = room.together().ticket_of(user)) // see prepare_erasure
      ctx.send_to_session(std::string{room.book().user_of(party)}, pulse{});
    in.waitlists.withdraw(ctx, user);
    ctx.send_to_session(user, prepare_erasure{});
  }
  // This is the first of the deferrals.
  defer_to_self(ctx, deferred_erasure{std::move(attempt), deferrals_needed(ctx, removal_steps - 1) - 1});
}

void event_erasure::resume(event_context& ctx, const targets& in, const deferred_erasure& t, bool is_busy) {
  if (t.steps > 0)
    return defer_to_self(ctx, deferred_erasure{t.attempt, t.steps - 1});
  if (is_busy || entry_ == ctx.entry())
    return ctx.refuse(errc::node_not_ready, "the event is being changed; try again");
  entry_ = ctx.entry();
  attempt_ = t.attempt;
  released_.clear();
  for (const auto& [user, alias] : t.attempt->aliases)
    ctx.send_to_session(user, release_session{});
  if (t.attempt->aliases.empty())
    finish(ctx, in);
}

void event_erasure::collect(event_context& ctx, const targets& in, const session_released& t) {
  released_.push_back(t);
  if (attempt_ && released_.size() == attempt_->aliases.size())
    finish(ctx, in);
}

void event_erasure::finish(event_context& ctx, const targets& in) {
  auto attempt = std::exchange(attempt_, nullptr);
  auto released = std::exchange(released_, {});
  bool keeps_marks = ctx.definition().shows_order() || in.queue.has_stated_order() || in.has_raffle_entrants;
  erasure_reply result{attempt->blocked, keeps_marks};
  users_erased record{.event = ctx.number(), .round = attempt->round, .by = attempt->by, .keeps_marks = keeps_marks};
  auto aliases = std::make_shared<alias_table>();
  for (const auto& one : released) {
    const auto& user = one.user;
    const auto& alias = attempt->aliases.at(user);
    if (!one.state) {
      result.blocked.push_back(alias);
      continue;
    }
    aliases->emplace(user, alias);
    record.users.push_back({user, alias});
    ++record.count;
  }
  ctx.respond(std::move(result));
  if (aliases->empty())
    return;
  ctx.record(std::move(record));
  move_sessions(ctx, in.queue.room(), released, aliases);
  in.queue.rename(*aliases);
  in.waitlists.rename(*aliases);
  in.owners.rename(*aliases);
}

} // namespace sluice::domain
