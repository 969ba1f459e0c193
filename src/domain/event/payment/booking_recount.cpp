#include "domain/event/payment/booking_recount.hpp"

#include "domain/event/schedule/schedule_announcement.hpp"

namespace sluice::domain {

void booking_recount::begin_once(event_context& ctx, bool has_sold) {
  if (state_.has_begun || !ctx.is_active(recount_level))
    return;
  state_.has_begun = true;
  if (has_sold)
    state_.due = ctx.now().log + milliseconds{1};
  ctx.mark_board_changed();
}

void booking_recount::advance(event_context& ctx, const owner_directory& owners, const ticket_book& book,
                              std::uint32_t sessions) {
  if (!state_.due || ctx.now().log < *state_.due)
    return;
  state_.due = ctx.now().log + schedule_announcement::step_interval;
  auto tell = [&](std::string user) { ctx.send_to_session(std::move(user), recount_bookings{}); };
  if (owners.visit_holders(state_.done, state_.after, book, sessions, tell))
    state_ = {.has_begun = true};
}

} // namespace sluice::domain
