// What an event has sold, and when.
#pragma once

#include "domain/event/event_context.hpp"

#include <cstdint>

namespace sluice::domain {

/// Sums up what the sessions report.
class sales_totals {
public:
  struct stored {
    std::uint64_t sold = 0; // seats and places
    std::int64_t revenue = 0;
    wall_time last_sale{};
    std::uint64_t purchases = 0; // by buyers; a party counts once for each member
    std::uint64_t purchased = 0; // seats and places in those
    wall_time opened{};          // zero: not known
    wall_time sold_out{};        // when everything was paid for, the first time; zero: it never was
    std::uint64_t checked_in = 0;
    std::int64_t test_revenue = 0; // the part of `revenue` that was paid with test accounts
  };

  sales_totals() = default;

  explicit sales_totals(const stored& state) : state_{state} {}

  const stored& state() const { return state_; }

  std::uint64_t sold() const { return state_.sold; }

  std::int64_t revenue() const { return state_.revenue; }

  wall_time last_sale() const { return state_.last_sale; }

  /// How many seats one person takes, as far as the sale has shown.
  std::uint32_t seats_per_buyer(std::uint32_t limit_per_user) const;

  void add(event_context& ctx, const sale_settled& t);
  void add(event_context& ctx, const check_ins_changed& t);
  void note_opening(const event_context& ctx);
  void detect_sell_out(event_context& ctx, const stock_counts& stock);

  void describe(board_update& board) const;

private:
  stored state_;
};

} // namespace sluice::domain
