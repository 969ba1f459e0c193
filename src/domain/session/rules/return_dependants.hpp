// What else a return takes from its buyer. Feature level 8.
#pragma once

#include "domain/model/changes/change_terms.hpp"
#include "domain/model/replies.hpp"
#include "domain/model/rules/rule_set.hpp"
#include "domain/session/buyer_view.hpp"

namespace sluice::domain {

struct return_dependants {
  std::vector<line_item> own;    // of the same booking
  std::vector<line_item> others; // of the buyer's other bookings
  std::int64_t own_refund = 0;
  std::int64_t others_refund = 0;
  bool is_any_used = false; // its ticket was scanned

  bool empty() const { return own.empty() && others.empty(); }

  void add_to(change_preview& preview) const;
};

/// The booked items that require `returned` of this booking, and would be left without.
return_dependants dependants_of_return(const rule_set& rules, const buyer_view& buyer, const reservation_id& booking,
                                       const divided_parts& parts);

/// For a buyer's return that would take a used item with it.
inline refusal used_dependant_refusal() {
  return {errc::already_checked_in, "an item that requires these was used already; contact the organiser", {}};
}

} // namespace sluice::domain
