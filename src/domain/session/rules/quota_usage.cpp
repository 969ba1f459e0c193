#include "domain/session/rules/quota_usage.hpp"

#include "domain/session/buyer_view.hpp"

#include <utility>

namespace sluice::domain {

void quota_usage::report(const session_context& ctx, const buyer_view& buyer) {
  type_counts has;
  for (const auto& [id, h] : buyer.holds)
    add_tickets(has, h.parts);
  for (const auto& [id, pending] : buyer.requested)
    if (!pending.spec.terms.is_trial)
      add_tickets(has, pending.routed.parts);
  for (const auto& [id, r] : buyer.reservations)
    if (counts_against_limit(r))
      add_tickets(has, r.parts);
  if (has == counted_)
    return;
  types_changed changed{has};
  add_tickets(changed.by, counted_, -1);
  counted_ = std::move(has);
  ctx.tell_event(std::move(changed));
}

} // namespace sluice::domain
