// Commands, queries and replies about waiting lists, and what the event and its sessions tell each other about offers.
// Feature level 5.
#pragma once

#include "base/core/errc.hpp"
#include "base/core/ids.hpp"
#include "base/core/result.hpp"
#include "base/core/time/time.hpp"
#include "domain/model/feature_level.hpp"
#include "domain/model/rules/broken_rule.hpp"
#include "domain/model/stock/parts.hpp"

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::domain {

struct refusal;

/// An entry of any of an event's waiting lists, counted from 1 in the order of joining.
using entry_number = id<struct entry_number_tag, std::uint32_t>;

enum class waiting_state : std::uint8_t {
  waiting = 0,
  offered = 1,
  accepted = 2,  // the offer was booked
  exchanged = 3, // for the items that the entry gives
  declined = 4,
  expired = 5, // the offer was not paid in time
  left = 6,
  removed = 7, // by an operator
  closed = 8,  // the list no longer exists
};

constexpr bool is_known(waiting_state s) {
  return s <= waiting_state::closed;
}

constexpr bool is_live(waiting_state s) {
  return s <= waiting_state::offered;
}

constexpr std::string_view word_of(waiting_state s) {
  constexpr std::string_view words[] = {"WAITING", "OFFERED", "ACCEPTED", "EXCHANGED", "DECLINED",
                                        "EXPIRED", "LEFT",    "REMOVED",  "CLOSED"};
  return words[static_cast<std::size_t>(s)];
}

/// What somebody waits for.
struct waiting_wish {
  std::string area = {}; // the id of exactly one of these two
  std::string category = {};
  std::uint32_t quantity = 1;
  std::string ticket_type = {}; // empty: the default
  /// With these, the entry gets no offer: they are exchanged for the wanted items at once.
  std::optional<reservation_id> reservation = std::nullopt;
  std::vector<wanted_part> give = {};
  std::vector<wanted_part> with =
      {}; // places that the turn takes too, such as a lecture's lab; since `group_rules_level`

  static void fields(auto& m, auto& f) {
    f(1, m.area)(2, m.category)(3, m.quantity)(4, m.ticket_type)(5, m.reservation)(6, m.give)(7, m.with);
  }

  friend bool operator==(const waiting_wish&, const waiting_wish&) = default;
};

/// Command to a session, answered with `waiting_list_reply`. A repeat gets the same entry.
struct join_waiting_list {
  waiting_wish wish;
  hold_id hold; // random, from the bridge, with the user's queue entry; the ids of offers are derived from it
  entry_number edits = {}; // this entry keeps its position, and takes only `reservation`, `give` and `with` of the wish

  static constexpr std::uint32_t wire_number = 122;

  static void fields(auto& m, auto& f) { f(1, m.wish)(2, m.hold)(3, m.edits); }

  std::uint32_t level() const { return edits || !wish.with.empty() ? eligibility_level : waiting_list_level; }
};

/// Tell of a session, which has checked what the command gives. The event answers.
struct list_user {
  std::string user;
  join_waiting_list command;
  std::optional<error> cannot_give = std::nullopt;       // a repeat is answered in spite of it
  std::vector<std::string> groups = {};                  // the buyer's
  std::shared_ptr<const refusal> not_eligible = nullptr; // set by the event
};

/// Command to the event: ends an entry and its offer. Answered with `done`, also if the entry has ended.
struct leave_waiting_list {
  std::string user; // empty: an operator
  entry_number entry;
  std::string by = {};
  std::optional<waiting_state> expected = std::nullopt; // refused if the entry has got an offer or a place since

  static constexpr std::uint32_t wire_number = 123;

  static void fields(auto& m, auto& f) { f(1, m.user)(2, m.entry)(3, m.by)(4, m.expected); }

  std::uint32_t level() const { return expected ? correction_level : waiting_list_level; }
};

/// Command to the event: the user accepts the current terms of the area that their entry waits for. Answered with `done`.
struct accept_area_terms {
  std::string user;
  entry_number entry;

  static constexpr std::uint32_t wire_number = 258;

  static void fields(auto& m, auto& f) { f(1, m.user)(2, m.entry); }

  static std::uint32_t level() { return correction_level; }
};

/// Command to the event, for a user who is blocked: their entries keep their positions, and are skipped until then.
struct pause_offers {
  std::string user;
  wall_time until{};

  static constexpr std::uint32_t wire_number = 257;

  static void fields(auto& m, auto& f) { f(1, m.user)(2, m.until); }

  static std::uint32_t level() { return revocation_level; }
};

/// Query to the event. Empty filters match all entries.
struct ask_waiting_list {
  std::string user = {};
  std::string area = {};
  std::string category = {};
  entry_number after = {};
  std::uint32_t limit = 100;
  bool live_only = false;

  static constexpr std::uint32_t limit_max = 1'000;
  static constexpr std::uint32_t wire_number = 125;

  static void fields(auto& m, auto& f) {
    f(1, m.user)(2, m.area)(3, m.category)(4, m.after)(5, m.limit)(6, m.live_only);
  }

  static std::uint32_t level() { return waiting_list_level; }
};

/// An area's list or stock; without `area`, a category's list, or its seats.
struct list_id {
  block_number area = {};
  std::uint32_t category = 0; // by number; 0 with an area

  static void fields(auto& m, auto& f) { f(1, m.area)(2, m.category); }

  friend auto operator<=>(const list_id&, const list_id&) = default;
};

struct waiting_entry {
  entry_number number;
  std::string user;
  list_id list;
  waiting_wish wish;
  hold_id hold; // of the command that made it
  wall_time joined{};
  waiting_state state = waiting_state::waiting;
  std::uint32_t attempts = 0;    // to make it an offer
  wall_time expires{};           // of its offer
  errc skipped_for = errc::ok;   // why the last attempt failed
  wall_time paused_until{};      // see `pause_offers`
  bool has_unseen_terms = false; // its area has other times or credits than the user has accepted
  wall_time slowed_until{}; // set if its client was over its share; a later time than the join only below `share_level`
  bool is_signed_out = false; // by staff, and the user has not been seen since

  bool is_slowed() const { return slowed_until != wall_time{}; }

  /// The id of the hold of its latest attempt.
  hold_id offer() const;
  /// With unseen terms or after a sign-out it gives nothing, so that the user gets an offer instead of an automatic exchange.
  waiting_wish effective_wish() const;

  static void fields(auto& m, auto& f) {
    f(1, m.number)(2, m.user)(3, m.list)(4, m.wish)(5, m.hold)(6, m.joined)(7, m.state)(8, m.attempts)(9, m.expires);
    f(10, m.skipped_for)(11, m.paused_until)(12, m.has_unseen_terms)(13, m.slowed_until)(14, m.is_signed_out);
  }

  friend bool operator==(const waiting_entry&, const waiting_entry&) = default;
};

struct listed_entry {
  waiting_entry entry;
  std::uint32_t position = 0; // among those who wait on its list, from 1; 0: it does not wait
  // In the answer to a query: why its turn would pass it over now.
  errc blocked_for = errc::ok;
  std::optional<broken_rule> rule = std::nullopt;

  static void fields(auto& m, auto& f) { f(1, m.entry)(2, m.position)(3, m.blocked_for)(4, m.rule); }

  friend bool operator==(const listed_entry&, const listed_entry&) = default;
};

struct waiting_list_reply {
  std::vector<listed_entry> entries; // oldest first
  bool created = false;              // by this command
  bool has_more = false;

  static constexpr std::uint32_t wire_number = 120;

  static void fields(auto& m, auto& f) { f(1, m.entries)(2, m.created)(3, m.has_more); }

  friend bool operator==(const waiting_list_reply&, const waiting_list_reply&) = default;
};

/// Tell of the event: it is this entry's turn. The session replies with `offer_settled`.
struct try_offer {
  entry_number entry;
  hold_id hold;
  waiting_wish wish;
  block_number area; // that has the stock; 0: seats of the wish's category
  log_time deadline{};
  milliseconds payment_window{};
};

struct offer_settled {
  entry_number entry;
  waiting_state state{}; // offered, exchanged, or waiting if it was refused
  errc why = errc::ok;
  std::vector<priced_part> parts = {};
  wall_time expires{};
};

/// Tell of a session: the offer's hold was booked or is gone.
struct offer_ended {
  entry_number entry;
  waiting_state state{};
  std::string by = {};
  bool has_waited = false; // a superstep, for the blocks to report the hold's end
  errc why = errc::ok;     // it has ended before its deadline, by this rule. Feature level 8
};

/// Tell of the event, for `leave_waiting_list`. The session answers the command.
struct withdraw_offer {
  hold_id hold;
  offer_ended ending;
};

/// Tell of a session whose user was refused an offer: what they have has changed since.
struct reconsider_user {
  std::string user;
};

/// The items of one hold or booking.
struct owned_items {
  std::vector<priced_part> parts;
  std::optional<reservation_id> exchangeable = std::nullopt; // the booking, if an entry can give its items
  bool has_check_ins = false;                                // which of them it can give, only the session knows
  bool is_booked = false;                                    // since `group_rules_level`

  static void fields(auto& m, auto& f) { f(1, m.parts)(2, m.exchangeable)(3, m.has_check_ins)(4, m.is_booked); }

  friend bool operator==(const owned_items&, const owned_items&) = default;
};

/// All that a session contributes to the decision about an offer. It tells the event after `watch_buyer`, and after every change.
struct buyer_standing {
  std::string user;
  std::vector<owned_items> items = {};
  std::vector<std::string> groups = {};
  std::uint64_t seats = 0;     // that count against the user's limit
  bool is_shared = false;      // see route_hold
  bool has_most_holds = false; // no further hold is allowed

  static void fields(auto& m, auto& f) {
    f(1, m.user)(2, m.items)(3, m.groups)(4, m.seats)(5, m.is_shared)(6, m.has_most_holds);
  }

  friend bool operator==(const buyer_standing&, const buyer_standing&) = default;
};

/// Tell of the event: the user has joined a list.
struct watch_buyer {};

/// What a session knows of an offer beside its hold.
struct standing_offer {
  entry_number entry;
  milliseconds payment_window{};

  static void fields(auto& m, auto& f) { f(2, m.entry)(3, m.payment_window); }

  friend bool operator==(const standing_offer&, const standing_offer&) = default;
};

} // namespace sluice::domain
