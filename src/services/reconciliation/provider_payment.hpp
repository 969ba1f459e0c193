// What is known of a payment at its provider, from lists and from reads.
#pragma once

#include "domain/model/payment/charge_course.hpp"
#include "domain/model/payment/payment_list.hpp"

#include <map>
#include <optional>
#include <string>

namespace sluice::reconciliation {

struct provider_payment {
  std::optional<domain::payment_state> state = {};
  std::string state_text = {}; // without `state`: the provider's word, which Sluice does not understand
  domain::payment_report report = {};
  std::string metadata = {};
  bool is_stale = false; // it changed after all this was learned, or nothing was learned yet
  /// Set by a read: `booking::changed` before it, or zero without a booking. While that stays the same and the payment is
  /// not stale, another read would say the same.
  std::optional<wall_time> read_for = {};
  bool needs_no_hint = false;    // its reservation is no longer PAYING
  bool has_read_dispute = false; // the last read reported one; a key may lack the permission for that

  /// `may_have_changed`: an incomplete entry outdates what is known.
  void take(const domain::listed_payment& entry, bool may_have_changed);
  void take(const domain::provider_answer& answer, wall_time booking_changed);

  bool is_described() const { return state || !state_text.empty(); }
};

using payment_map = std::map<reservation_id, provider_payment>;

/// Whether the provider said what state the payment is in, even if Sluice does not understand it.
inline bool describes_payment(const domain::provider_answer& a) {
  return a.payment || !a.state_text.empty();
}

} // namespace sluice::reconciliation
