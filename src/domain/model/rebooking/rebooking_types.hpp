// A booking that replaces items of another, in the same event or on another date. Feature level 6.
//
// The old items are pinned while the new ones are bought, and returned once that has succeeded. README.md has the protocol.
#pragma once

#include "base/core/ids.hpp"
#include "base/core/time/time.hpp"
#include "domain/model/billing/tax.hpp"
#include "domain/model/feature_level.hpp"
#include "domain/model/stock/parts.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::domain {

/// Names the pin that a purchase has on a booking of another session. Feature level 7.
struct pin_ref {
  /// How long a bridge has to begin the purchase, and how often the old session then asks whether it still runs.
  static constexpr std::chrono::seconds interval{30};

  std::uint64_t id = 0;      // random, from the bridge
  event_number event;        // of the purchase
  reservation_id purchase;   // its id or its hold's, by which that event finds the buyer
  wall_time use_before{};    // no purchase begins with this pin from then on
  std::uint64_t request = 0; // a hash of the client's key and body, to recognise its retry

  static void fields(auto& m, auto& f) {
    f.fixed(1, m.id)(2, m.event)(3, m.purchase)(4, m.use_before).fixed(5, m.request);
  }

  friend bool operator==(const pin_ref&, const pin_ref&) = default;
};

/// What the old booking records.
struct item_pin {
  pin_ref ref;
  std::vector<wanted_part> parts;
  log_time check_at{};

  static void fields(auto& m, auto& f) { f(1, m.ref)(2, m.parts)(3, m.check_at); }

  friend bool operator==(const item_pin&, const item_pin&) = default;
};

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
  // The rest since feature level 7.
  std::optional<std::int64_t> moved = std::nullopt; // so much of their value pays for the new booking; 0 in a request
  std::optional<pin_ref> pin = std::nullopt;
  // The new session sets these two.
  bool is_pinned = false;                // by `pin`, or because both bookings are in that session
  std::vector<priced_part> carried = {}; // new items that their blocks still count as the old booking's
  bool keeps_dependants = false;         // since feature level 8, and also set by it: staff have set the rules aside
  std::vector<amount_share> moved_shares =
      {}; // likewise: what the new items' prices consist of, if the move also refunds

  std::uint32_t level() const {
    return keeps_dependants ? group_rules_level : moved || pin ? pin_level : rebooking_level;
  }

  static void fields(auto& m, auto& f) {
    f(1, m.reservation)(2, m.event)(3, m.parts)(4, m.refund)(5, m.currency)(6, m.by)(7, m.amount)(8, m.is_paid_out);
    f(9, m.moved)(10, m.pin)(11, m.is_pinned)(12, m.carried)(13, m.keeps_dependants)(14, m.moved_shares);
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
  std::string failure = {};                            // an error code
  std::optional<log_time> due = std::nullopt;          // set while the old booking's answer is awaited
  std::optional<std::int64_t> refunded = std::nullopt; // as that answer says; since feature level 7

  static void fields(auto& m, auto& f) { f(1, m.old)(2, m.state)(3, m.failure)(4, m.due)(5, m.refunded); }

  friend bool operator==(const rebooking&, const rebooking&) = default;
};

} // namespace sluice::domain
