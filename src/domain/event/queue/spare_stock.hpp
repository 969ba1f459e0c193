// The stock that nobody seems to ask for, which a client can have beyond its share.
#pragma once

#include "base/core/time/time.hpp"
#include "domain/model/publications.hpp"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

namespace sluice::domain {

/// A script that is alone looks like a mobile carrier's customers; only waiting shows whether others come. So a tenth of the free seats
/// is spare, less what anybody has held or bought in the last hour. Part of `event_queue`. Deterministic.
class spare_stock {
public:
  /// Nothing is spare for this long after the sale opens, so that a crowd can arrive.
  static constexpr std::chrono::minutes opening_delay{2};

  struct demand {
    log_time until{};
    std::uint64_t seats = 0;

    static void fields(auto& m, auto& f) { f(1, m.until)(2, m.seats); }

    friend bool operator==(const demand&, const demand&) = default;
  };

  struct stored {
    std::optional<log_time> from = std::nullopt;      // empty while the sale is not open
    std::vector<demand> recent = {};                  // ascending, one for five minutes
    std::optional<log_time> lists_due = std::nullopt; // when the slowed entries of waiting lists get another turn

    static void fields(auto& m, auto& f) { f(1, m.from)(2, m.recent)(3, m.lists_due); }

    friend bool operator==(const stored&, const stored&) = default;
  };

  /// In seats.
  struct supply {
    std::uint64_t free = 0;
    std::uint64_t held = 0;
    std::uint64_t order = 0;

    /// At least two orders, or a small event would never have any.
    std::uint64_t hourly() const { return std::max(free / 10, 2 * order); }
  };

  spare_stock() = default;

  explicit spare_stock(stored state) : state_{std::move(state)} {}

  const stored& state() const { return state_; }

  /// True: the sale has just opened.
  bool follow_sale(log_time now, bool is_open);
  void add_demand(log_time now, std::uint64_t seats);

  /// When so many seats are spare, unless the supply changes: `now` at the earliest, or `log_time::max()`.
  log_time available_at(log_time now, const supply& stock, std::uint64_t seats) const;
  spare_outlook outlook(log_time now, const supply& stock, std::uint64_t seats_per_buyer) const;

  /// A waiting list has skipped a slowed entry, for which stock may be spare at that time.
  void recall_lists(log_time now, log_time at);
  /// True once, when that is due.
  bool take_list_recall(log_time now);

private:
  std::uint64_t asked_at(log_time time, const supply& stock) const;

  stored state_;
};

} // namespace sluice::domain
