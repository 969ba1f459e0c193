#include "domain/session/changes/return_steps.hpp"

#include "domain/model/rebooking/settlement.hpp"
#include "domain/model/session/reservation.hpp"
#include "domain/session/open_money/unassigned_money.hpp"
#include "domain/session/session_context.hpp"

namespace sluice::domain {

change_preview preview_of_return(const reservation& r, const divided_parts& parts, std::int64_t amount,
                                 std::optional<std::int64_t> assigned) {
  auto plan = plan_payout(r, amount, assigned.value_or(explained_by_return(r, parts, amount)));
  return {.gives = parts.returned,
          .keeps = parts.kept,
          .refund = r.is_unpaid() ? 0 : amount,
          .currency = r.currency,
          .method = r.pay.method,
          .refunds_before = static_cast<std::uint32_t>(r.refunds.size()),
          .voids_check_in = !parts.returned.empty() && r.tickets.would_void_used(r.parts, parts.kept),
          .email = r.contact.muted ? std::string{} : r.contact.email,
          .credited = r.is_unpaid() ? amount : 0,
          .has_original_payment = has_original_payment(r),
          .waiting = plan.waiting,
          .assigned = plan.assigned,
          .unassigned = plan.unassigned};
}

void keep_off_sale(const session_context& ctx, const std::vector<priced_part>& parts, const std::string& by) {
  if (parts.empty())
    return;
  auto items = wanted_of(parts);
  for (const auto& part : items)
    ctx.tell_stock(part, withhold_part{part.seats, part.quantity});
  ctx.tell_event(items_withheld{std::move(items), clipped(by, reason_max)});
}

} // namespace sluice::domain
