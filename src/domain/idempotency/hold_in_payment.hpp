// A hold while it is being paid for. A failed payment gives it back, so a repeat of a command that changed it must not be refused
// meanwhile: that refusal would be remembered as the key's outcome.
#pragma once

#include "domain/session/session.hpp"

#include <algorithm>

namespace sluice::domain {

/// The reservation that has the hold, and may give it back; null: none.
inline const reservation* payment_keeping(const session_state& state, const hold_id& hold) {
  for (const auto& [id, r] : state.reservations)
    if (r.hold == hold && r.is_being_paid() && r.pay.hold)
      return &r;
  return nullptr;
}

/// `r` is from `payment_keeping`.
inline hold_reply describe_kept_hold(const reservation& r, const entry_time& now) {
  const auto& kept = r.pay.hold.value();
  return {r.hold,     r.parts,      r.amount,
          r.currency, kept.expires, std::max<std::int64_t>((kept.deadline - now.log).count(), 0)};
}

} // namespace sluice::domain
