// One reservation, rebuilt from its feed records.
#pragma once

#include "domain/model/facts.hpp"
#include "domain/model/open_money/open_money.hpp"

#include <functional>
#include <optional>
#include <vector>

namespace sluice::bookings {

/// Whether an event's bookings may still be refunded from the payments that their value has moved from.
using event_filter = std::function<bool(event_number)>;

struct booking {
  /// The last record, with its parts also where the record is from before feature level 4. Later records keep `parts`,
  /// `seats`, `user`, `ref` and `box_office` up to date. `amount` stays what was paid, and a cancelled reservation keeps its last seats.
  domain::reservation_moved last;
  wall_time created{};
  wall_time changed{};                              // of its state, its refunds, its dispute or its owner
  std::optional<domain::payment_stepped> step = {}; // the provider's last answer
  std::vector<domain::refund_record> refunds = {};  // oldest first; none before feature level 5
  domain::dispute_state dispute{};
  std::uint32_t disputes_reopened = 0; // by an appeal or a further dispute
  domain::buyer_contact contact = {};  // not stored
  std::uint32_t revision = 0;          // these two as in `domain::reservation`
  std::int64_t dispute_amount = 0;

  /// Takes the reservation's records in order.
  void take(wall_time at, const domain::fact& f);

  domain::payment_split split() const {
    return split_payment(last.amount, last.state, last.parts, refunds, last.has_paid_prices);
  }

  /// Without a filter, all moved value is open.
  std::vector<domain::open_item> open_items(const event_filter& needs_payments = {}) const;

  /// As its session describes it, as far as the feed says that.
  domain::reservation_reply describe() const;

  static void fields(auto& m, auto& f) {
    f(1, m.last)(2, m.created)(3, m.changed)(4, m.step)(5, m.refunds)(6, m.dispute)(7, m.disputes_reopened);
    f(8, m.revision)(9, m.dispute_amount);
  }
};

/// The reservation that a record is about; null if it is about none.
const reservation_id* reservation_in(const domain::fact& f);

} // namespace sluice::bookings
