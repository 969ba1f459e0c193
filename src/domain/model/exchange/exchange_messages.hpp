// Commands that change what a hold or a booking contains: exchanges, and the cancellation of an area. Feature level 5.
#pragma once

#include "base/core/ids.hpp"
#include "base/core/time/time.hpp"
#include "domain/model/changes/change_terms.hpp"
#include "domain/model/feature_level.hpp"
#include "domain/model/payment/payment_types.hpp"
#include "domain/model/payment/refund_messages.hpp"
#include "domain/model/rules/route_messages.hpp"
#include "domain/model/stock/parts.hpp"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace sluice::domain {

constexpr std::size_t exchanges_max = 100; // of one hold and its booking

/// Command to a session: replaces `give` by `take` and `best`, or changes nothing. The hold or reservation keeps its id, and
/// is the answer.
struct exchange_items {
  std::string key; // a repeat with the same key and content changes nothing; with other content it is refused
  admission_id admission = {};
  hold_id hold;                                  // random, from the bridge; holds the new items until the entry ends
  std::optional<hold_id> of_hold = std::nullopt; // exactly one of these two
  std::optional<reservation_id> reservation = std::nullopt;
  std::vector<wanted_part> give = {};
  std::vector<wanted_part> take = {};
  std::optional<best_wish> best = std::nullopt;
  refund_source source = refund_source::buyer; // or, for a reservation, `admin` or `shop`
  std::string reason = {};
  std::string by = {};
  change_terms change = {};

  static constexpr std::uint32_t wire_number = 120;

  static void fields(auto& m, auto& f) {
    f(1, m.key)(2, m.admission)(3, m.hold)(4, m.of_hold)(5, m.reservation)(6, m.give)(7, m.take)(8, m.best);
    f(9, m.source)(10, m.reason)(11, m.by).unless(change_terms{}, 240, m.change);
  }

  std::uint32_t level() const { return std::max(exchange_level, change.level()); }
};

/// The seats of one block, or the places of one area, without their prices.
struct part_stock {
  std::vector<seat_index> seats = {}; // ascending
  std::uint32_t quantity = 0;

  bool empty() const { return seats.empty() && quantity == 0; }

  friend bool operator==(const part_stock&, const part_stock&) = default;
};

/// Tell of a session to a block: `hold` has `after` instead of `before` from here on. What it gains was held under `from`,
/// which ends. Since it is one message, nobody can take the items in between.
struct replace_part {
  hold_id hold;
  log_index fence = 0; // of a booking; 0: it is only held, until `deadline`
  log_time deadline{};
  std::string user;
  part_stock before;
  part_stock after;
  std::optional<hold_id> from = std::nullopt;
};

/// Tell of a session to a block: the booking of `hold` has `after` instead of `before` from here on. What it gains was sold to `from`.
struct take_over_part {
  hold_id hold;
  log_index fence = 0;
  hold_id from;
  part_stock before;
  part_stock after;
};

/// Command of an operator, to the event: sets the area's `cancelled` in the live definition. Answered with `done`.
struct cancel_area {
  std::string area;
  std::string reason;
  std::string by = {};
  std::string request_id = {};
  std::optional<std::uint64_t> expected = std::nullopt; // `sales_fingerprint` of its booked places, without revenue

  static constexpr std::uint32_t wire_number = 124;

  static void fields(auto& m, auto& f) { f(1, m.area)(2, m.reason)(3, m.by)(4, m.request_id)(5, m.expected); }

  std::uint32_t level() const { return expected ? counter_level : exchange_level; }
};

struct cancelled_area {
  block_number block;
  std::string reason = {};
  std::string by = {};
  wall_time stamp{}; // of its refunds
  /// If set, the area is not cancelled: this buyer loses it with an item that it requires, for which they or staff have asked.
  std::optional<refund_source> lost_by = std::nullopt;
  bool is_frozen = false; // with `lost_by`: the booking may have been refunded before a restore

  static void fields(auto& m, auto& f) {
    f(1, m.block)(2, m.reason)(3, m.by)(4, m.stamp)(5, m.lost_by)(6, m.is_frozen);
  }

  friend bool operator==(const cancelled_area&, const cancelled_area&) = default;
};

/// Tell of the event: these areas leave the user's holds, and their bookings are refunded.
struct areas_cancelled {
  std::vector<cancelled_area> areas;
};

} // namespace sluice::domain
