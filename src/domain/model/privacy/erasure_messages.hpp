// Erasing people from one event: commands, tells, replies and the feed record. Feature level 5.
#pragma once

#include "base/core/ids.hpp"
#include "base/core/time/time.hpp"
#include "domain/model/privacy/alias.hpp"

#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace sluice::domain {

struct session_state;

/// Command to an event: each user becomes their alias, unless something of theirs is open. An alias that the event knows
/// already counts as done, so a repeat does not erase somebody who has come back. Answered with `erasure_reply`.
struct erase_users {
  std::vector<renaming> users;
  std::uint32_t round = 0;   // the purge that will follow; see erasure_ledger
  std::string by = {};       // name of the admin key
  bool is_retention = false; // refused before the event's retention period has passed

  static constexpr std::size_t users_max = 500;
  static constexpr std::uint32_t wire_number = 225;

  static void fields(auto& m, auto& f) { f(1, m.users)(2, m.round)(3, m.by)(4, m.is_retention); }

  static std::uint32_t level() { return erasure_level; }
};

struct erasure_reply {
  std::vector<std::string> blocked; // aliases of the users who were not erased
  bool keeps_marks = false;         // see users_erased

  static constexpr std::uint32_t wire_number = 225;

  static void fields(auto& m, auto& f) { f(1, m.blocked)(2, m.keeps_marks); }

  friend bool operator==(const erasure_reply&, const erasure_reply&) = default;
};

/// Feed record: in this partition's records of `event`, up to this log entry, these users are to be replaced. Each replica
/// does that, and then empties `users`. Readers of the feed never get it.
struct users_erased {
  event_number event; // 0: the cluster's audit log
  std::vector<renaming> users = {};
  std::uint32_t count = 0; // of `users`, also once they are gone
  std::uint32_t round = 0;
  std::string by = {};
  bool keeps_marks = false;  // the order of the queue is public, so each join keeps its mark
  std::string event_id = {}; // with event 0: entries about this event lose their lists of clients; emptied like `users`

  bool is_pending() const { return !users.empty() || !event_id.empty(); }

  static constexpr std::uint32_t wire_number = 225;

  static void fields(auto& m, auto& f) {
    f(1, m.event)(2, m.users)(3, m.count)(4, m.round)(5, m.by)(6, m.keeps_marks)(7, m.event_id);
  }
};

// ---- retention -------------------------------------------------------------------------------------------------------

/// Query to an event. Answered with `retention_reply`.
struct ask_retention {
  static constexpr std::uint32_t wire_number = 226;

  static void fields(auto&, auto&) {}

  static std::uint32_t level() { return erasure_level; }
};

struct retention_reply {
  std::optional<wall_time> due; // empty: there is no retention period, or nobody has come since it was applied
  ticket_number last_entry;     // of the queue

  static constexpr std::uint32_t wire_number = 226;

  static void fields(auto& m, auto& f) { f(1, m.due)(2, m.last_entry); }

  friend bool operator==(const retention_reply&, const retention_reply&) = default;
};

/// Command to an event: everybody up to this queue entry is erased.
struct note_retention {
  ticket_number last_entry;

  static constexpr std::uint32_t wire_number = 233;

  static void fields(auto& m, auto& f) { f(1, m.last_entry); }

  static std::uint32_t level() { return erasure_level; }
};

/// What an event keeps of `note_retention`.
struct applied_retention {
  wall_time at{};
  ticket_number last_entry;
  wall_time last_sale{};

  static void fields(auto& m, auto& f) { f(1, m.at)(2, m.last_entry)(3, m.last_sale); }

  friend bool operator==(const applied_retention&, const applied_retention&) = default;
};

// ---- what stands in the way ------------------------------------------------------------------------------------------

/// Query to a session. Answered with `obstacles_reply`.
struct ask_obstacles {
  static constexpr std::uint32_t wire_number = 227;

  static void fields(auto&, auto&) {}

  static std::uint32_t level() { return erasure_level; }
};

/// What of a user's is open.
struct obstacles_reply {
  bool hold = false;
  bool payment = false;
  bool refund = false;
  bool dispute = false;
  bool offer = false;
  std::uint32_t tickets = 0; // seats and places of confirmed bookings; no obstacle
  bool other_money = false;  // such as an unpaid invoice; no obstacle, since it need never be settled

  bool any() const { return hold || payment || refund || dispute || offer; }

  static constexpr std::uint32_t wire_number = 227;

  static void fields(auto& m, auto& f) {
    f(1, m.hold)(2, m.payment)(3, m.refund)(4, m.dispute)(5, m.offer)(6, m.tickets)(7, m.other_money);
  }

  friend bool operator==(const obstacles_reply&, const obstacles_reply&) = default;
};

// ---- within the entry of `erase_users` -------------------------------------------------------------------------------

/// An erasure between its command and its reply.
struct erasure_attempt {
  alias_table aliases;
  std::vector<std::string> blocked; // aliases
  std::uint32_t round = 0;
  std::string by;
};

/// Tell of the event to itself. Sessions move when everything else in the entry is done, so that no message is on its way
/// to a former address.
struct deferred_erasure {
  std::shared_ptr<const erasure_attempt> attempt;
  std::uint32_t steps = 0;
};

/// Tell of the event: the session and its party partners do now what is due, since the entry has no supersteps for that later.
struct prepare_erasure {};

/// Tell of the event: the session gives up its state, unless something is open. It replies with `session_released`.
struct release_session {};

struct session_released {
  std::string user;
  std::shared_ptr<const session_state> state; // anonymised; null: something is open
  std::set<std::string> partners = {};        // the users with whom it shares seats or a visit
  bool is_empty = false;                      // anonymising left nothing to adopt
};

/// Tell of the event, to the session of an alias.
struct adopt_session {
  std::shared_ptr<const session_state> state;
  std::shared_ptr<const alias_table> aliases; // for its partners
};

/// Tell of the event, to a session that shares seats with erased users.
struct rename_partners {
  std::shared_ptr<const alias_table> aliases;
};

// ---- the feed's consumers --------------------------------------------------------------------------------------------

/// Command: removes this user id, and all e-mail addresses, from the reasons of dead letters and skipped notices.
struct redact_letters {
  std::string user; // empty: only addresses

  static constexpr std::uint32_t wire_number = 232;

  static void fields(auto& m, auto& f) { f(1, m.user); }

  static std::uint32_t level() { return erasure_level; }
};

} // namespace sluice::domain
