#include "domain/box_office/box_office_rules.hpp"

#include "base/core/planted.hpp"
#include "domain/event/owner_directory.hpp"
#include "domain/event/sale_guard.hpp"
#include "domain/money.hpp"
#include "domain/session/reservation.hpp"

#include <algorithm>

namespace sluice::domain {

std::optional<refusal> why_id_is_unusable(const owner_directory& owners, const booking_terms& terms, bool is_granted) {
  if ((is_granted || owners.restored().contains(terms.reservation)) && !is_planted(planted::box_office_books_twice))
    return refusal{errc::idempotency_key_reused, "the key was used for another booking of this event", {}};
  if (owners.restored().size() >= box_office_bookings_max)
    return refusal{errc::action_not_allowed,
                   "the event has " + std::to_string(box_office_bookings_max) +
                       " bookings that were made without a queue entry, and can have no more",
                   {}};
  return std::nullopt;
}

std::optional<refusal> why_not_book(const placed_event& placed, const sale_guard& guard, const booking_terms& terms,
                                    const std::vector<priced_part>& parts) {
  refusal blocked{errc::seat_not_available, {}, {}};
  for (const auto& part : parts) {
    if (!terms.is_after_restore && guard.is_stopped(part.block))
      return refusal{errc::sale_stopped,
                     "these seats are off sale until `sluicectl reconcile` agrees; to enter a booking that a restore "
                     "has lost, set afterRestore",
                     {}};
    for (const auto& held : part.seats) {
      const auto& seat = placed.blocks[part.block.value - 1].seats[held.seat];
      bool is_only_off_sale = seat.off_sale && !seat.retired && !seat.withheld;
      if (seat.on_sale() || (is_only_off_sale && terms.takes_off_sale))
        continue;
      blocked.seats.emplace_back(part.block, held.seat);
      if (is_only_off_sale)
        blocked.detail = "a seat is kept off sale; set offSale to book it";
    }
  }
  if (!blocked.seats.empty())
    return blocked;
  const auto& currency = placed.definition.currency;
  if (auto total = price_of(parts); terms.amount && *terms.amount != total)
    return refusal{errc::amount_mismatch,
                   "the total is " + amount_text(total, currency) + " " + currency + "; nothing was booked",
                   {}};
  return std::nullopt;
}

std::vector<priced_part> without_off_sale(const placed_event& placed, std::vector<priced_part> parts) {
  for (auto& part : parts)
    std::erase_if(part.seats,
                  [&](const held_seat& held) { return placed.blocks[part.block.value - 1].seats[held.seat].off_sale; });
  std::erase_if(parts, [](const priced_part& part) { return part.count() == 0; });
  return parts;
}

} // namespace sluice::domain
