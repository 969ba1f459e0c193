// What each minor unit of a booking's amount is for. Sessions decide refunds by it, and every view shows its figures.
#pragma once

#include "domain/model/payment/payment_types.hpp"
#include "domain/model/states.hpp"

#include <cstdint>
#include <vector>

namespace sluice::domain {

/// The parts add up to the booking's amount.
struct payment_split {
  std::int64_t tickets = 0;  // the value of those that it still has: what a cancellation refunds
  std::int64_t refunded = 0; // paid out, or on its way
  std::int64_t owed = 0;     // a refund that waits for an operator
  std::int64_t kept = 0;  // of returned tickets, as a fee; negative if the provider has refunded money that had moved
  std::int64_t moved = 0; // these three as in `refund_record`
  std::int64_t credited = 0;
  std::int64_t withheld = 0;
  // These three overlap the amounts above.
  std::int64_t unassigned = 0; // was refunded at the provider, and nobody has said what for
  std::int64_t settled = 0;    // refunds that a person or a lost dispute has settled; that may be the same money
  std::int64_t overlap = 0;    // so much of `unassigned` may be these or owed refunds, and the parts count it only once

  /// What is left if all unassigned money is goodwill. Negative: it cannot all be.
  std::int64_t certain_rest() const { return tickets + kept - overlap; }

  std::int64_t revenue() const { return tickets + kept + withheld; }
};

/// An amount that is refunded without tickets comes from kept fees first, whichever was earlier. Everything is zero for a purchase
/// that is not complete, and for a cancellation from below feature level 5.
payment_split split_payment(std::int64_t amount, reservation_state state, const std::vector<priced_part>& parts,
                            const std::vector<refund_record>& refunds, bool has_paid_prices);

/// Of a `reservation` or a `reservation_reply`.
template <class Booking>
payment_split split_of(const Booking& b) {
  return split_payment(b.amount, b.state, b.parts, b.refunds, b.has_paid_prices);
}

} // namespace sluice::domain
