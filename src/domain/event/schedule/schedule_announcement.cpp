#include "domain/event/schedule/schedule_announcement.hpp"

#include "domain/event/schedule/sale_schedule.hpp"
#include "domain/model/feature_level.hpp"

#include <algorithm>
#include <utility>

namespace sluice::domain {

namespace {

/// As in "startsAt, venue".
std::string moved_settings(const schedule_change& change) {
  std::string names;
  for (auto [has_moved, name] : {std::pair{change.start_moved(), "startsAt"},
                                 {change.opening_moved(), "sale.opensAt"},
                                 {change.venue_moved(), "venue"}})
    if (has_moved)
      names.append(names.empty() ? "" : ", ").append(name);
  return names;
}

} // namespace

void schedule_announcement::follow_definition(event_context& ctx, const event_definition& before, const std::string& by,
                                              ticket_number last_row) {
  const auto& d = ctx.definition();
  auto phase = phase_at(d, ctx.now().wall);
  auto former = phase_at(before, ctx.now().wall);
  schedule_change change{before.starts_at, d.starts_at, (former->id == phase->id ? former : phase)->opens_at,
                         phase->opens_at};
  bool is_current = ctx.is_active(announcements_level);
  if (is_current)
    change.set_venues(before.venue, d.venue);
  auto moved = moved_settings(change);
  if (!ctx.is_active(queue_rules_level) || moved.empty())
    return;
  ctx.record_change("rescheduled", by, std::move(moved));
  auto is_ahead = [&](const std::optional<wall_time>& opens) { return opens && *opens > ctx.now().wall; };
  bool tells_buyers = change.start_moved() || change.venue_moved();
  bool concerns_people = tells_buyers || is_ahead(change.opens_before) || is_ahead(change.opens_at);
  auto readmits_until = is_current && d.tickets && change.readmits(ctx.now().wall) ? ctx.now().wall : wall_time{};
  if (walk_)
    readmits_until = std::max(readmits_until, walk_->readmits_until);
  if ((d.notices == notice_languages::off && readmits_until == wall_time{}) || (!concerns_people && !walk_))
    return;
  if (walk_) { // some people only know the schedule from before the unfinished announcement
    change.starts_before = walk_->change.starts_before;
    change.opens_before = walk_->change.opens_before;
    if (const auto& first = walk_->change.venue_before; !first.empty())
      change.set_venues(first == d.venue ? before.venue : first, d.venue);
    tells_buyers = tells_buyers || walk_->tells_buyers;
  }
  walk_ = announcement_walk{change,        tells_buyers, {}, last_row, std::nullopt, ctx.now().log + milliseconds{1},
                            readmits_until};
}

std::uint32_t schedule_announcement::people_per_step(event_phase phase, const waiting_room& room) {
  return is_admitting(phase) && room.present() > 0 ? 5 : 100;
}

void schedule_announcement::advance(event_context& ctx, const sources& from) {
  bool is_silent = ctx.definition().notices == notice_languages::off;
  if (from.is_cancelled || (is_silent && walk_ && walk_->readmits_until == wall_time{}))
    walk_.reset();
  if (!walk_ || ctx.now().log < walk_->due)
    return;
  auto& walk = *walk_;
  walk.due = ctx.now().log + step_interval;
  const auto& book = from.room.book();
  auto rows = rows_per_step;
  auto people = people_per_step(from.phase, from.room);
  for (; rows > 0 && people > 0 && walk.done < walk.last; --rows) {
    ++walk.done.value;
    auto user = book.user_of(walk.done);
    auto latest = book.find(user);
    // A person's last row stands for all of them. If that is beyond the walk, the row that a draw replaced does. After a
    // new join, nothing says which row was the last, so each one counts.
    bool is_from_draw = latest > from.raffle.replaced && latest <= from.raffle.given;
    bool is_replaced = latest > walk.last && (!is_from_draw || book.state_of(walk.done) == ticket_state::drawn);
    if (latest != walk.done && !is_replaced)
      continue;
    bool is_over = from.phase == event_phase::closed || is_terminal(book.state_of(latest));
    notify(ctx, std::string{user}, is_over ? ticket_number{} : latest, from);
    --people;
  }
  const auto& restored = from.owners.restored();
  auto next = from.owners.restored_after(walk.after);
  for (; rows > 0 && people > 0 && next != restored.end(); --rows, ++next) {
    walk.after = next->first;
    const auto& [reservation, user] = next->second;
    if (next->first == reservation && !user.empty() && !book.find(user) && walk.tells_buyers) {
      tell_session(ctx, user, {}, reservation);
      --people;
    } else if (next->first == reservation && user.empty() && walk.readmits_until != wall_time{}) {
      // Nobody can be told, but its tickets are scanned like any others.
      ctx.send_to_session(next->second.owner(),
                          event_rescheduled{walk.change, {}, reservation, walk.readmits_until, true});
      --people;
    }
  }
  if (walk.done == walk.last && next == restored.end())
    walk_.reset();
}

void schedule_announcement::notify(event_context& ctx, std::string user, ticket_number live,
                                   const sources& from) const {
  bool is_on_waiting_list = walk_->tells_buyers && ctx.is_active(correction_level) &&
                            std::ranges::any_of(from.lists.entries_of(user), [&](entry_number number) {
                              return is_live(from.lists.find(number)->state);
                            });
  if (is_on_waiting_list ||
      (walk_->tells_buyers && from.has_bookings)) // only the session knows whether this user has one
    tell_session(ctx, std::move(user), live, std::nullopt, is_on_waiting_list);
  else if (live && ctx.definition().notices != notice_languages::off)
    ctx.record(user_rescheduled{std::move(user), walk_->change, live});
}

void schedule_announcement::tell_session(event_context& ctx, std::string user, ticket_number live,
                                         const std::optional<reservation_id>& of_booking,
                                         bool is_on_waiting_list) const {
  ctx.send_to_session(std::move(user),
                      event_rescheduled{walk_->change, live, of_booking, walk_->readmits_until,
                                        ctx.definition().notices == notice_languages::off, is_on_waiting_list});
}

} // namespace sluice::domain
