#include "domain/event/cancellation/event_cancellation.hpp"

#include "domain/model/changes/change_rules.hpp"

namespace sluice::domain {

namespace {

bool may_have_session(ticket_state state, bool has_used_waiting_lists) {
  bool has_entered = state != ticket_state::waiting && state != ticket_state::admitted;
  return state != ticket_state::drawn && (has_entered || has_used_waiting_lists); // offers need no visit
}

} // namespace

bool event_cancellation::start(event_context& ctx, const cancel_event& c, const refund_sources& from) {
  if (c.reason.empty() || c.reason.size() > reason_max) {
    ctx.refuse(errc::bad_value, "reason must be 1 to " + std::to_string(reason_max) + " bytes");
    return false;
  }
  if (c.expected && !walk_ && *c.expected != sales_fingerprint(from.sales.sold(), from.sales.revenue())) {
    ctx.respond(outdated_refusal());
    return false;
  }
  ctx.respond(done{});
  if (walk_)
    return false;
  walk_ = cancellation_walk{};
  walk_->progress = {c.reason, ctx.now().wall, from.sales.sold(), from.sales.revenue(), false};
  walk_->by = clipped(c.by, reason_max);
  walk_->stamp = refund_stamp(ctx.now());
  // The walk begins in a later entry, when the pins of this one are settled and the blocks refuse new ones.
  walk_->due = ctx.now().log + milliseconds{1};
  begin_pass(from.room);
  return true;
}

void event_cancellation::record_start(event_context& ctx) const {
  ctx.record_change("cancelled", walk_->by, walk_->progress.reason);
  ctx.mark_board_changed();
}

std::optional<log_time> event_cancellation::next_deadline(const refund_sources& from) const {
  if (!is_in_progress() || (walk_->refunds && refund_capacity(from) <= 0))
    return std::nullopt;
  return walk_->due;
}

void event_cancellation::advance(event_context& ctx, const refund_sources& from) {
  auto due = next_deadline(from);
  if (!due || ctx.now().log < *due)
    return;
  auto& walk = *walk_;
  walk.due = ctx.now().log + cancellation_step;
  if (!walk.refunds) {
    if (from.stock.total().held > 0 && walk.rows_left > 0) {
      walk_queue(ctx, from, unpaid_sessions_per_step);
      return;
    }
    walk.refunds = true;
    begin_pass(from.room);
  }
  // A payment that completes later is refunded when its session reports it.
  if (from.sales.sold() > 0) {
    auto budget = walk_queue(ctx, from, refund_capacity(from));
    if (walk.rows_left > 0 || !walk_restored(ctx, from.owners, budget))
      return;
  }
  walk.progress.visited_all = true;
  ctx.record_change("cancellation_finished", walk.by);
  ctx.mark_board_changed();
}

void event_cancellation::refund_late_owner(event_context& ctx, const refund_sources& from, const std::string& user) {
  if (!walk_)
    return;
  if (!from.has_frozen)
    return notify(ctx, user, true);
  if (std::exchange(walk_->progress.visited_all, false))
    ctx.record_change("cancellation_resumed", walk_->by);
  walk_->after.reset();
  begin_pass(from.room);
  ctx.mark_board_changed();
}

void event_cancellation::begin_pass(const waiting_room& room) {
  walk_->next = room.count().now_serving;
  walk_->rows_left = room.book().last().value;
}

std::int64_t event_cancellation::walk_queue(event_context& ctx, const refund_sources& from, std::int64_t budget) {
  const auto& index = from.owners.index();
  bool is_indexed = index.is_complete;
  auto rows_per_step = is_indexed ? owner_index::rows_per_step : unindexed_rows_per_step;
  auto& walk = *walk_;
  const auto& owners = walk.refunds ? index.buyers : index.holders;
  const auto& book = from.room.book();
  for (std::uint32_t rows = 0; walk.rows_left > 0 && budget > 0 && rows < rows_per_step; ++rows, --walk.rows_left) {
    auto row = walk.next ? walk.next : book.last();
    walk.next = {row.value - 1};
    bool may_own =
        is_indexed ? owners.contains(row) : may_have_session(book.state_of(row), from.has_used_waiting_lists);
    if (!may_own)
      continue;
    notify(ctx, std::string{book.user_of(row)}, walk.refunds);
    --budget;
  }
  return budget;
}

bool event_cancellation::walk_restored(event_context& ctx, const owner_directory& owners, std::int64_t budget) {
  auto next = owners.restored_after(walk_->after);
  for (; next != owners.restored().end() && budget > 0; ++next) {
    walk_->after = next->first;
    if (next->first != next->second.reservation)
      continue; // the entry of its hold
    notify(ctx, next->second.owner(), true);
    --budget;
  }
  return next == owners.restored().end();
}

void event_cancellation::notify(event_context& ctx, std::string user, bool refunds) const {
  ctx.send_to_session(std::move(user), event_cancelled{refunds, walk_->progress.reason, walk_->by, walk_->stamp});
}

} // namespace sluice::domain
