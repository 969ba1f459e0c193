// When money of one booking went back to its buyer, and when that was reversed. Entries are only ever added, so a period that
// was exported stays as it is.
#pragma once

#include "domain/facts.hpp"

#include <cstdint>
#include <vector>

namespace sluice::reports {

struct payout {
  wall_time at;
  std::uint32_t refund = 0; // its number; 0: a lost dispute
  bool is_reversal = false; // of the one before with this number: the refund has failed, or an appeal was won
  bool is_by_hand = false;  // the provider did not pay the refund, and an operator has settled it in another way
  std::int64_t amount = 0;  // of a lost dispute; 0: all that was left
};

class payout_log {
public:
  const std::vector<payout>& entries() const { return entries_; }

  /// Call it for each state of a refund. `is_by_operator`: an operator gave it this state.
  void follow_refund(wall_time at, const domain::refund_record& refund, bool is_by_operator);
  void follow_dispute(wall_time at, const domain::payment_noted& noted);

private:
  /// Null unless the latest entry with this number still stands.
  const payout* standing(std::uint32_t refund) const;
  void reverse(wall_time at, payout earlier);

  std::vector<payout> entries_;
};

} // namespace sluice::reports
