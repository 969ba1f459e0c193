// The part of `event_queue` that applies `fairShare`: beyond its share, a client gets only stock that nobody else asks for.
#include "domain/event/queue/event_queue.hpp"

#include "domain/event/replay/paced_lists.hpp"
#include "domain/model/feature_level.hpp"

#include <algorithm>

namespace sluice::domain {

void event_queue::set_allowance(const event_definition& d) {
  allowance_ = allowance_of(d);
  room_.set_overflow_interval(allowance_.interval);
}

// ---- the queue ------------------------------------------------------------------------------------------------------

void event_queue::release_slowed(const event_context& ctx) {
  // During a draw, a script could give up a bad place for the next entry's lot. The opening reviews all networks.
  bool may_release = ctx.is_active(share_level) && !is_renumbering();
  for (auto t : clients_.release(room_.book(), may_release ? allowance_ : allowance{}))
    room_.release(t);
}

spare_stock::supply event_queue::supply_of(const shared_stock& stock) const {
  return {stock.free, stock.held, allowance_.order};
}

log_time event_queue::spare_at(log_time now, const queue_conditions& sale, std::uint32_t network) const {
  if (!allowance_)
    return now;
  if (room_.spare_slots() >= std::max(room_.cap() / 10, 1U))
    return log_time::max();
  // Each of them can still hold a full order. Other visitors are not counted, since most only look.
  auto visitors = std::max<std::uint64_t>(room_.spare_visits(), clients_.live_in(network));
  return spare_.available_at(now, supply_of(sale.stock), (visitors + 1) * allowance_.order);
}

overflow_pace event_queue::pace(const entry_time& now, const queue_conditions& sale) const {
  if (now.level < share_level || room_.apart().slowed() == 0)
    return {};
  return [this, time = now.log, &sale](ticket_number t) { return spare_at(time, sale, book().client_of(t).network); };
}

// ---- waiting lists --------------------------------------------------------------------------------------------------

void event_queue::enrol(event_context& ctx, const list_user& t, event_phase phase, const inventory& stock,
                        event_waitlists& waitlists) {
  constexpr std::uint64_t excess_max = 500; // so that one client cannot fill the lists
  auto entry = t.command.hold.queue_entry();
  bool is_own = book().contains(entry) && book().user_of(entry) == t.user;
  auto excess = is_own ? clients_.excess_on_lists(book(), entry, allowance_) : 0;
  if (excess > excess_max)
    return ctx.refuse(errc::waiting_list_full, "too many people from this address or network are on the lists");
  auto row = is_own ? book().client_of(entry) : client_row{};
  if (allowance_ && is_own && book().joined(entry) + client_table::memory <= ctx.now().log && !row &&
      is_terminal(book().state_of(entry)))
    return ctx.refuse(errc::ticket_unknown, "the queue entry is too old; join the queue again");
  bool has_share = ctx.is_active(share_level) && row && !row.has(client_row::user) && !row.has(client_row::proxy);
  bool is_slowed = has_share && allowance_ && !row.has(client_row::listed_in_share) &&
                   !clients_.is_within_share(row.client(), allowance_, allowance_.order, row);
  auto slowed_until = is_slowed ? ctx.now().wall : wall_time{};
  if (!ctx.is_active(share_level))
    slowed_until = paced_lists::slowed_until(ctx.now().wall, allowance_, excess);
  if (!waitlists.enrol(ctx, t, phase, book(), stock, slowed_until))
    return;
  if (is_own)
    clients_.set_flag(room_.book(), entry, client_row::listed, true);
  if (has_share && !is_slowed)
    clients_.set_flag(room_.book(), entry, client_row::listed_in_share, true);
  if (!ctx.is_active(list_ends_wait_level) || phase != event_phase::sold_out)
    return;
  auto latest = latest_to_change(ctx, t.user);
  if (const auto* v = room_.visit_of(latest); v != nullptr ? v->is_missed : !is_terminal(book().state_of(latest)))
    report_end(ctx, room_.end(latest, ticket_state::left, end_reason::listed), waitlists);
}

void event_queue::follow_lists(event_context& ctx, event_waitlists& waitlists) {
  for (auto t : waitlists.take_unlisted())
    if (book().contains(t) && !waitlists.lists().is_listed_with(std::string{book().user_of(t)}, t))
      for (auto flag : {client_row::listed_in_share, client_row::listed})
        clients_.set_flag(room_.book(), t, flag, false);
  release_slowed(ctx);
}

bool event_queue::may_offer(const event_context& ctx, const shared_stock& stock, const waiting_entry& entry,
                            bool others_wait) {
  if (!allowance_)
    return true;
  if (!ctx.is_active(share_level))
    return paced_lists::may_offer(ctx.now().wall, entry, others_wait);
  auto row = book().client_of(entry.hold.queue_entry());
  auto seats = std::min<std::uint64_t>(allowance_.order, std::uint64_t{row.seats} + entry.wish.quantity);
  bool is_remembered = entry.hold.queue_entry() > clients_.state().forgotten; // or its seats would not count
  if (is_remembered && clients_.is_within_share(row.client(), allowance_, seats, row))
    return true;
  auto now = ctx.now().log;
  auto at = spare_.available_at(now, supply_of(stock), entry.wish.quantity + room_.spare_visits() * allowance_.order);
  if (at <= now && !others_wait && room_.present() == 0)
    return true;
  spare_.recall_lists(now, at);
  return false;
}

} // namespace sluice::domain
