// When money of one booking went back to its buyer, and when that was reversed. Entries are only ever added, so a period that
// was exported stays as it is.
#pragma once

#include "domain/model/billing/ledger.hpp"
#include "domain/model/facts.hpp"

#include <cstdint>
#include <vector>

namespace sluice::reports {

using domain::payout;

class payout_log {
public:
  const std::vector<payout>& entries() const { return entries_; }

  /// Call it for each state of a refund. `by`: the operator who gave it this state, if any.
  void follow_refund(wall_time at, const domain::refund_record& refund, const std::string& by);
  void follow_dispute(wall_time at, const domain::payment_noted& noted);

private:
  /// Null unless the latest entry with this number still stands.
  const payout* standing(std::uint32_t refund) const;
  void reverse(wall_time at, payout earlier);

  std::vector<payout> entries_;
};

} // namespace sluice::reports
