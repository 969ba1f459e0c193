// An event's reservations, rebuilt from its feed records. Pure: the simulator uses it too.
#pragma once

#include "domain/facts.hpp"

#include <map>
#include <optional>
#include <vector>

namespace sluice::reconciliation {

struct booking {
  /// The last record, with its parts also where the record is from before feature level 4. Later records keep `parts`,
  /// `seats`, `user` and `ref` up to date. `amount` stays what was paid, and a cancelled reservation keeps its last seats.
  domain::reservation_moved last;
  wall_time created{};
  wall_time changed{};                              // of its state, its refunds, its dispute or its owner
  std::optional<domain::payment_stepped> step = {}; // the provider's last answer
  std::vector<domain::refund_record> refunds = {};  // oldest first; none before feature level 5
  domain::dispute_state dispute{};
  std::uint32_t disputes_reopened = 0; // by an appeal or a further dispute

  /// What has not been refunded, or promised as a refund. The revenue of a CONFIRMED reservation.
  std::int64_t left() const;
  /// The refunds in this state together.
  std::int64_t refunds_in(domain::refund_state state) const;

  static void fields(auto& m, auto& f) {
    f(1, m.last)(2, m.created)(3, m.changed)(4, m.step)(5, m.refunds)(6, m.dispute)(7, m.disputes_reopened);
  }
};

/// The reservation that a record is about; null if it is about none.
const reservation_id* reservation_in(const domain::fact& f);

/// Pass it the event's facts in order.
class sale_book {
public:
  void take(wall_time at, const domain::fact& f);
  /// Stands for the earlier facts of a reservation that it does not have.
  void resume(booking b);

  /// Oldest first.
  const std::vector<booking>& all() const { return all_; }

  const booking* find(const reservation_id& id) const;

  std::int64_t sold = 0;    // seats and places of confirmed reservations
  std::int64_t revenue = 0; // what is left of their payments

private:
  void add_if_new(wall_time at, const domain::reservation_moved& m);
  void count(const booking& b, int sign);

  std::vector<booking> all_;
  std::map<reservation_id, std::size_t> by_id_;
  std::map<hold_id, std::vector<domain::priced_part>> pinned_; // until their reservation is made, in the same entry
};

} // namespace sluice::reconciliation
