#include "domain/session/stock_demand.hpp"

#include "domain/session/buyer_view.hpp"
#include "domain/session/purchase_limit.hpp"

#include <algorithm>

namespace sluice::domain {

bool is_sold_out(const refusal& refused) {
  return (refused.why == errc::seat_not_available && refused.seats.empty()) || refused.why == errc::not_enough_seats ||
         refused.why == errc::ticket_type_sold_out;
}

void report_demand(const session_context& ctx, const buyer_view& buyer, const purchase_limit& limit,
                   active_visit& current) {
  if (!current || !current->terms.tells_holds)
    return;
  // A payment can outlast its visit, and return its hold if it fails. Neither buys anything for the next visit's party.
  // The holds of a party's visit from feature level 4 may have ids that name no queue entry.
  bool is_older = ctx.now.level < queue_rules_level || (current->members.empty() && current->terms.others > 0);
  auto is_own = [&](const hold_id& id) { return is_older || !id.queue_entry() || id.queue_entry() == current->ticket; };
  bool holds = std::any_of(buyer.holds.begin(), buyer.holds.end(), [&](const auto& h) { return is_own(h.first); });
  bool has_paid = false;
  for (const auto& [id, r] : buyer.reservations) {
    if (!is_own(r.hold))
      continue;
    holds = holds || r.state == reservation_state::paying;
    has_paid = has_paid || r.state != reservation_state::failed;
  }
  if (ctx.now.level < queue_rules_level)
    return current.report_holding(ctx, holds);
  auto served = 1 + current->terms.others;
  bool is_over = current->set_aside_until && *current->set_aside_until <= ctx.now.log;
  if (!holds && !is_over && !(current->booked && has_paid)) {
    auto had = limit.seats_of_party(ctx, buyer);
    served = static_cast<std::uint32_t>(std::count_if(had.begin(), had.end(), [](auto seats) { return seats > 0; }));
  }
  current.report_served(ctx, served);
}

} // namespace sluice::domain
