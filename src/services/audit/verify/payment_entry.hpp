// The audit log's entries about refunds, disputes and restored reservations.
#pragma once

#include "domain/model/facts.hpp"

#include <optional>
#include <string>

namespace sluice::audit {

struct payment_entry {
  std::string what; // "refund", "refund failed", "disputed", "reservation assigned", …
  reservation_id reservation;
  std::string by;     // name of the admin key; empty: no operator did it
  std::string detail; // identifies no customer
  std::string reason; // free text, which may; see views::redacted_audit
};

/// Empty for routine records: a buyer's own cancellation, a refund that was paid, and the single refunds of a cancelled
/// event, which has one entry of its own.
std::optional<payment_entry> payment_entry_of(const domain::fact& f);

} // namespace sluice::audit
