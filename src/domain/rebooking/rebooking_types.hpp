// A booking that replaces items of another, in the same event or on another date. Feature level 6.
//
// The new items are bought in full, and the old ones are refunded once that has succeeded. So the saga needs no lock and no
// compensation: a failure before the confirmation leaves the old booking, and one after it leaves both.
#pragma once

#include "base/core/ids.hpp"
#include "base/core/time/time.hpp"
#include "domain/stock/parts.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::domain {

/// Across events, the bridge has checked that the buyer owns them and may return them.
struct replaced_items {
  reservation_id reservation;
  event_number event;
  std::vector<wanted_part> parts = {};
  std::int64_t refund = 0; // as expected when the purchase began
  std::string currency = {};
  // The rest is for operators.
  std::string by = {};                               // empty: the buyer rebooks
  std::optional<std::int64_t> amount = std::nullopt; // refunded instead of the items' price
  bool is_paid_out = false;                          // see `change_terms`

  static void fields(auto& m, auto& f) {
    f(1, m.reservation)(2, m.event)(3, m.parts)(4, m.refund)(5, m.currency)(6, m.by)(7, m.amount)(8, m.is_paid_out);
  }

  friend bool operator==(const replaced_items&, const replaced_items&) = default;
};

enum class rebooking_state : std::uint8_t {
  pending = 0,
  done = 1,     // the old items are returned
  failed = 2,   // both bookings stand
  resolved = 3, // it had failed, and an operator has seen to it or the new booking was cancelled
};

constexpr bool is_known(rebooking_state s) {
  return s <= rebooking_state::resolved;
}

std::string_view word_of(rebooking_state s); // "PENDING", "DONE", "FAILED", "RESOLVED"

/// What the new booking records.
struct rebooking {
  replaced_items old;
  rebooking_state state = rebooking_state::pending;
  std::string failure = {};                   // an error code
  std::optional<log_time> due = std::nullopt; // set while the old booking's answer is awaited

  static void fields(auto& m, auto& f) { f(1, m.old)(2, m.state)(3, m.failure)(4, m.due); }

  friend bool operator==(const rebooking&, const rebooking&) = default;
};

} // namespace sluice::domain
