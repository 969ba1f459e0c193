// A booking's lines in the ledger: one for each time that money moved.
#pragma once

#include "domain/billing/tax_statement.hpp"
#include "services/reports/booking_history.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace sluice::reports {

struct ledger_line {
  wall_time at;
  std::string_view kind;    // "payment", "refund", "refund_reversal", "dispute" or "dispute_reversal"
  std::string receipt;      // its number; empty: there is none
  std::string_view payment; // as `booking_history::payment`, or "other" for a refund that an operator paid by hand
  std::string provider_id;
  domain::taxed_amount amount; // negative where money leaves
};

/// Oldest first; none for a free booking. The history must be of a booking that `was_confirmed`.
std::vector<ledger_line> ledger_of(const booking_history& history);

} // namespace sluice::reports
