#include "domain/model/payment/payment_split.hpp"

#include "domain/model/session/reservation.hpp"

#include <algorithm>

namespace sluice::domain {

payment_split split_payment(std::int64_t amount, reservation_state state, const std::vector<priced_part>& parts,
                            const std::vector<refund_record>& refunds, bool has_paid_prices) {
  payment_split split;
  if (state != reservation_state::confirmed && refunds.empty())
    return split;
  // A restored booking can have the prices of the day of its restore, and its buyer may have paid more.
  auto surplus = amount - price_of(parts);
  std::int64_t debts = 0;
  for (const auto& refund : refunds) {
    split.unassigned += refund.unassigned;
    if (refund.is_assignable())
      (refund.is_owed() ? debts : split.settled) += refund.amount;
    if (refund.replaced_by == 0)
      (refund.is_unpaid() ? split.owed : split.refunded) += refund.amount;
    else
      surplus += refund.amount;
    split.moved += refund.moved;
    split.credited += refund.credited;
    split.withheld += refund.withheld;
    if (!refund.parts.empty())
      surplus -= price_of(refund.parts) - refund.assigned;
    else if (refund.split_from == 0 || refunds.at(refund.split_from - 1).parts.empty())
      surplus -= refund.deducted() + refund.withheld;
  }
  split.overlap = std::min(split.unassigned, debts + split.settled);
  split.owed -= std::min(split.overlap, debts);
  split.refunded -= split.overlap - std::min(split.overlap, debts);
  surplus += split.overlap;
  auto rest = amount - split.refunded - split.owed - split.moved - split.credited - split.withheld;
  if (state == reservation_state::confirmed)
    split.tickets =
        std::clamp<std::int64_t>(rest, 0, price_of(parts) + (has_paid_prices ? 0 : std::max<std::int64_t>(surplus, 0)));
  split.kept = rest - split.tickets;
  return split;
}

} // namespace sluice::domain
