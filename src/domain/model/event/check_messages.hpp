// What an event is told of the checks that nodes run on it: the warm-up before its sale, and reconciliation. Feature level 4.
#pragma once

#include "domain/model/feature_level.hpp"
#include "domain/model/session/session_messages.hpp"

#include <algorithm>
#include <optional>
#include <string>
#include <vector>

namespace sluice::domain {

/// Where machines, log and payment provider disagree.
struct mismatches {
  std::uint32_t count = 0;
  std::string first;                 // for people
  std::vector<block_number> stopped; // ascending: these might sell a seat twice, and sell nothing
  bool with_provider = false;        // some can only be seen by asking it
  // After a restore, from feature level 5; see restores.hpp.
  bool awaits_list = false;   // the provider's list has not yet caught up with the payments made after the backup
  bool awaits_orders = false; // no operator has confirmed that the shop has sent its orders again
  // From feature level 6.
  bool awaits_operator = false;            // who repeats the lost changes that no provider knows
  bool books_lost_sales = false;           // only the last moments of the log are lost, so that needs no operator
  std::vector<reservation_id> frozen = {}; // ascending: their payments differ, so a refund might be a second one
  bool has_many_frozen = false;            // more than `frozen_max`: all are frozen, and none is listed

  /// Every update of the serving board carries the list.
  static constexpr std::size_t frozen_max = 256;

  /// Whether the whole event waits after a restore.
  bool is_waiting() const { return awaits_list || awaits_orders || awaits_operator; }

  bool freezes_any() const { return is_waiting() || has_many_frozen || !frozen.empty(); }

  bool freezes(const reservation_id& id) const {
    return is_waiting() || has_many_frozen || std::binary_search(frozen.begin(), frozen.end(), id);
  }

  static void fields(auto& m, auto& f) {
    f(1, m.count)(2, m.first)(3, m.stopped)(4, m.with_provider)(5, m.awaits_list)(6, m.awaits_orders);
    f(7, m.awaits_operator)(8, m.books_lost_sales)(9, m.frozen)(10, m.has_many_frozen);
  }

  friend bool operator==(const mismatches&, const mismatches&) = default;
};

/// The last warm-up of the present definition.
struct warmth {
  wall_time at{};      // zero: there was none
  std::string failure; // empty: it passed

  bool has_passed() const { return at != wall_time{} && failure.empty(); }

  static void fields(auto& m, auto& f) { f(1, m.at)(2, m.failure); }

  friend bool operator==(const warmth&, const warmth&) = default;
};

/// Command of a node: replaces what was found before.
struct note_mismatches {
  mismatches found;
  std::string request_id = {};

  static constexpr std::uint32_t wire_number = 17;

  static void fields(auto& m, auto& f) { f(1, m.found)(2, m.request_id); }

  std::uint32_t level() const {
    if (found.awaits_operator || found.books_lost_sales || !found.frozen.empty() || found.has_many_frozen)
      return freeze_level;
    return found.is_waiting() ? accounts_level : 1;
  }
};

/// Command of an operator: a mismatch is dealt with. With `parts`, a sale that only the payment provider knows is booked; their
/// blocks must be stopped, and the seats free. From feature level 5, `restore_payment` books it instead.
struct settle_mismatch {
  std::string mismatch; // its id
  std::string what;     // "accepted" or "repaired"
  std::string detail;
  std::string by;
  std::string request_id = {};
  std::optional<reservation_id> reservation = {};
  std::vector<wanted_part> parts = {};
  std::int64_t amount = 0;

  static constexpr std::uint32_t wire_number = 18;

  static void fields(auto& m, auto& f) {
    f(1, m.mismatch)(2, m.what)(3, m.detail)(4, m.by)(5, m.request_id)(6, m.reservation)(7, m.parts)(8, m.amount);
  }
};

/// Command of a node: what came of a warm-up of that revision.
struct note_warm_up {
  std::uint32_t revision = 0;
  std::string failure;
  std::string by; // empty: by schedule
  std::string request_id = {};

  static constexpr std::uint32_t wire_number = 19;

  static void fields(auto& m, auto& f) { f(1, m.revision)(2, m.failure)(3, m.by)(4, m.request_id); }
};

} // namespace sluice::domain
