// How many of an event's payments and refunds are unfinished.
#pragma once

#include "domain/event/event_context.hpp"

#include <cstdint>

namespace sluice::domain {

/// Sums up what the sessions report. `charges_changed` explains the counters.
class payment_totals {
public:
  struct stored {
    std::int64_t charges_open = 0;
    std::int64_t charges_resting = 0;
    std::uint32_t payments_stuck = 0;
    std::uint32_t checkouts_open = 0;
    std::uint64_t checkouts_total = 0;
    std::uint32_t refunds_failed = 0;
    std::int64_t money_owed = 0;
    std::uint32_t payouts_due = 0;
    std::int64_t payout_amount = 0;
    std::uint32_t rebookings_failed = 0;
    open_money open; // until the recount, only of the bookings that have changed since feature level 8
  };

  payment_totals() = default;

  explicit payment_totals(const stored& state) : state_{state} {}

  const stored& state() const { return state_; }

  /// Calls to the provider that are in progress.
  std::int64_t charges_open() const { return state_.charges_open; }

  open_money open() const;

  void add(event_context& ctx, const charges_changed& t);

  void describe(board_update& board) const;

private:
  stored state_;
};

} // namespace sluice::domain
