// Cancelling an event. The command closes it for good; pulses then tell the sessions, a bounded number at a time. The
// position is in the checkpoint, so any leader carries on.
#include "domain/event/event.hpp"

#include "base/core/planted.hpp"

#include <utility>

namespace sluice::domain {

namespace {

bool may_have_session(ticket_state state, const waiting_lists& lists) {
  bool has_entered = state != ticket_state::waiting && state != ticket_state::admitted;
  return state != ticket_state::drawn && (has_entered || lists.was_used()); // offers need no visit
}

} // namespace

void event::on(const moment& at, const cancel_event& c, effects& out) {
  if (c.reason.empty() || c.reason.size() > reason_max) {
    out.push_back(answer{refusal{errc::bad_value, "reason must be 1 to " + std::to_string(reason_max) + " bytes", {}}});
    return;
  }
  out.push_back(answer{done{}});
  if (head_.cancellation)
    return;
  auto by = clipped(c.by, reason_max);
  // The walk begins in a later entry, when the pins of this one are settled and the blocks refuse new ones.
  head_.cancellation = cancellation_walk{};
  head_.cancellation->progress = {c.reason, at.now.wall, head_.sold, head_.revenue, false};
  head_.cancellation->by = by;
  head_.cancellation->due = at.now.log + milliseconds{1};
  begin_pass();
  tell_sale_terms(at, out);
  define_lists(at);
  const auto& a = definition().admission;
  out.push_back(fact{event_changed{"cancelled", a.users_per_minute, a.max_active_users, std::move(by), c.reason}});
  board_changed_ = true;
}

std::optional<log_time> event::cancellation_due() const {
  const auto& walk = head_.cancellation;
  if (!walk || walk->progress.visited_all || (walk->refunds && head_.charges_open >= refunds_in_flight_max))
    return std::nullopt;
  return walk->due;
}

void event::continue_cancellation(const moment& at, effects& out) {
  auto due = cancellation_due();
  if (!due || at.now.log < *due)
    return;
  auto& walk = *head_.cancellation;
  walk.due = at.now.log + cancellation_step;
  if (!walk.refunds) {
    constexpr std::int64_t sessions_per_step = 1'000;
    if (stock_.held > 0 && walk.rows_left > 0) {
      walk_queue(sessions_per_step, out);
      return;
    }
    walk.refunds = true;
    begin_pass();
  }
  // A payment that completes later is refunded when its session reports it.
  if (head_.sold > 0) {
    auto room = walk_queue(refunds_in_flight_max - head_.charges_open, out);
    if (walk.rows_left > 0 || !walk_restored(room, out))
      return;
  }
  walk.progress.visited_all = true;
  const auto& a = definition().admission;
  out.push_back(fact{event_changed{"cancellation_finished", a.users_per_minute, a.max_active_users, walk.by}});
  board_changed_ = true;
}

void event::begin_pass() {
  head_.cancellation->next = room_.count().now_serving;
  head_.cancellation->rows_left = room_.book().last().value;
}

std::int64_t event::walk_queue(std::int64_t room, effects& out) {
  bool is_indexed = head_.owners.is_complete && !is_planted(planted::cancel_visits_queue);
  std::uint32_t rows_per_step = is_indexed ? owner_index::rows_per_step : 10'000;
  auto& walk = *head_.cancellation;
  const auto& owners = walk.refunds ? head_.owners.buyers : head_.owners.holders;
  const auto& book = room_.book();
  for (std::uint32_t rows = 0; walk.rows_left > 0 && room > 0 && rows < rows_per_step; ++rows, --walk.rows_left) {
    auto ticket = walk.next ? walk.next : book.last();
    walk.next = {ticket.value - 1};
    bool may_own = is_indexed ? owners.contains(ticket) : may_have_session(book.state_of(ticket), head_.lists);
    if (!may_own || (is_planted(planted::cancel_skips_buyer) && ticket.value % 2 == 0))
      continue;
    tell_cancelled(std::string{book.user_of(ticket)}, walk.refunds, out);
    --room;
  }
  return room;
}

bool event::walk_restored(std::int64_t room, effects& out) {
  auto& walk = *head_.cancellation;
  auto next = walk.after ? head_.restored.upper_bound(*walk.after) : head_.restored.begin();
  for (; next != head_.restored.end() && room > 0; ++next) {
    walk.after = next->first;
    if (next->first != next->second.reservation)
      continue; // the entry of its hold
    tell_cancelled(next->second.owner(), true, out);
    --room;
  }
  return next == head_.restored.end();
}

void event::tell_cancelled(std::string user, bool refunds, effects& out) const {
  const auto& walk = *head_.cancellation;
  out.push_back(
      tell{entity_ref::of_session(number_, std::move(user)), event_cancelled{refunds, walk.progress.reason, walk.by}});
}

} // namespace sluice::domain
