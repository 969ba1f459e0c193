#include "domain/event/box_office/box_office_rules.hpp"

#include "domain/event/owner_directory.hpp"
#include "domain/event/sale_guard.hpp"
#include "domain/model/changes/override_rules.hpp"
#include "domain/model/money.hpp"
#include "domain/model/session/reservation.hpp"

#include <algorithm>

namespace sluice::domain {

std::optional<refusal> why_id_is_unusable(const owner_directory& owners, const hold_spec& wish, bool is_granted) {
  const auto& terms = wish.booking.value();
  if (is_granted || owners.restored().contains(terms.reservation))
    return refusal{errc::idempotency_key_reused, "the key was used for another booking of this event", {}};
  if (owners.restored().contains(reservation_id{wish.hold.bytes}) && terms.is_late_order)
    return refusal{errc::order_conflict, "the hold was booked after a restore", {}};
  if (owners.restored().size() >= box_office_bookings_max && !terms.is_late_order)
    return refusal{errc::action_not_allowed,
                   "the event has " + std::to_string(box_office_bookings_max) +
                       " bookings that were made without a queue entry, and can have no more",
                   {}};
  return std::nullopt;
}

std::optional<refusal> why_not_book(const placed_event& placed, const sale_guard& guard, const hold_spec& wish,
                                    const std::vector<priced_part>& parts, override_set& needed) {
  const auto& terms = wish.booking.value();
  if (terms.is_late_order && !placed.definition.pays_externally())
    return refusal{
        errc::method_not_accepted, "the event does not use external checkout; set `payment: external` in its file", {}};
  if (!terms.is_after_restore && std::ranges::any_of(parts, [&](const auto& p) { return guard.is_stopped(p.block); }))
    return refusal{errc::sale_stopped,
                   terms.is_late_order ? sale_stopped_text
                                       : "these seats are off sale until `sluicectl reconcile` agrees; to enter a "
                                         "booking that a restore has lost, set afterRestore",
                   {}};
  if (auto why = why_not_on_sale(placed, net_parts(parts, wish.reusable()), wish.terms.allowed, needed))
    return why;
  const auto& currency = placed.definition.currency;
  if (auto total = price_of(parts);
      (terms.amount && *terms.amount != total) || (!terms.currency.empty() && terms.currency != currency))
    return refusal{errc::amount_mismatch,
                   "the total is " + amount_text(total, currency) + " " + currency + "; nothing was booked",
                   {}};
  if (terms.value && price_of(parts) > *terms.value)
    return refusal{errc::exchange_costs_more,
                   "the new items cost " + amount_text(price_of(parts) - *terms.value, currency) + " " + currency +
                       " more than is paid for the old ones; waive that with the override price, or take a new payment",
                   {}};
  return std::nullopt;
}

} // namespace sluice::domain
