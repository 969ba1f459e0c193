// Whether a payment is undecided or final, for everything that waits for one or reports on it.
#pragma once

#include "domain/model/replies.hpp"

namespace sluice::domain {

/// The buyer may or may not end up charged. STUCK with a refund is a cancelled booking, whose payment was final.
inline bool is_payment_pending(const reservation_reply& r) {
  return r.state == reservation_state::paying || (r.state == reservation_state::stuck && r.refunds.empty());
}

} // namespace sluice::domain
