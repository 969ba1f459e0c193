#include "domain/schedule/schedule_announcement.hpp"

#include "domain/feature_level.hpp"
#include "domain/schedule/sale_schedule.hpp"

#include <utility>

namespace sluice::domain {

void schedule_announcement::follow_definition(event_context& ctx, const event_definition& before, const std::string& by,
                                              ticket_number last_row) {
  const auto& d = ctx.definition();
  schedule_change change{before.starts_at, d.starts_at, before.sale_opens_at, d.sale_opens_at};
  if (!ctx.is_active(queue_rules_level) || (!change.start_moved() && !change.opening_moved()))
    return;
  const char* moved = !change.opening_moved() ? "startsAt"
                      : change.start_moved()  ? "startsAt, sale.opensAt"
                                              : "sale.opensAt";
  ctx.record_change("rescheduled", by, moved);
  auto is_ahead = [&](const std::optional<wall_time>& opens) { return opens && *opens > ctx.now().wall; };
  bool concerns_queue = change.start_moved() || is_ahead(change.opens_before) || is_ahead(change.opens_at);
  if (d.notices == notice_languages::off || (!concerns_queue && !walk_))
    return;
  bool tells_buyers = change.start_moved();
  if (walk_) { // some people only know the schedule from before the unfinished announcement
    change.starts_before = walk_->change.starts_before;
    change.opens_before = walk_->change.opens_before;
    tells_buyers = tells_buyers || walk_->tells_buyers;
  }
  walk_ = announcement_walk{change, tells_buyers, {}, last_row, std::nullopt, ctx.now().log + milliseconds{1}};
}

void schedule_announcement::advance(event_context& ctx, const sources& from) {
  if (from.is_cancelled || ctx.definition().notices == notice_languages::off)
    walk_.reset();
  if (!walk_ || ctx.now().log < walk_->due)
    return;
  auto& walk = *walk_;
  walk.due = ctx.now().log + step_interval;
  const auto& book = from.room.book();
  auto rows = rows_per_step;
  // Notices of turns share the feed with these, and are worthless if they wait behind a backlog.
  std::uint32_t people = is_admitting(from.phase) && from.room.present() > 0 ? 5 : 100;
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
    notify(ctx, std::string{user}, is_over ? ticket_number{} : latest, from.has_bookings);
    --people;
  }
  const auto& restored = from.owners.restored();
  auto next = from.owners.restored_after(walk.after);
  for (; rows > 0 && people > 0 && next != restored.end(); --rows, ++next) {
    walk.after = next->first;
    const auto& [reservation, user] = next->second;
    if (next->first == reservation && !user.empty() && !book.find(user) && walk.tells_buyers) {
      ctx.send_to_session(user, event_rescheduled{walk.change, {}, reservation});
      --people;
    }
  }
  if (walk.done == walk.last && next == restored.end())
    walk_.reset();
}

void schedule_announcement::notify(event_context& ctx, std::string user, ticket_number live, bool has_bookings) const {
  if (walk_->tells_buyers && has_bookings) // only the session knows whether this user has one
    ctx.send_to_session(std::move(user), event_rescheduled{walk_->change, live});
  else if (live)
    ctx.record(user_rescheduled{std::move(user), walk_->change, live});
}

} // namespace sluice::domain
