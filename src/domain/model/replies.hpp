// What a command or query is answered with. The bridge turns these into HTTP.
#pragma once

#include "base/core/errc.hpp"
#include "base/core/error_cause.hpp"
#include "base/core/ids.hpp"
#include "base/core/large_variant.hpp"
#include "base/core/time/time.hpp"
#include "domain/model/catalogue/consumers_messages.hpp"
#include "domain/model/privacy/erasure_ledger.hpp"
#include "domain/model/queue/client_messages.hpp"
#include "domain/model/rules/broken_rule.hpp"
#include "domain/model/session/session_messages.hpp"
#include "domain/model/states.hpp"
#include "domain/model/tickets/ticket_replies.hpp"
#include "domain/model/waitlist/waitlist_messages.hpp"

#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

namespace sluice::domain {

/// Nothing changed, and why.
struct refusal {
  errc why{};
  std::string detail;                                     // for people
  std::vector<std::pair<block_number, seat_index>> seats; // of seat_not_available
  std::optional<broken_rule> rule = std::nullopt;
  /// Sessions store their refusals, so a cause in one of those needs a feature level.
  error_cause cause = error_cause::none;

  static constexpr std::uint32_t wire_number = 2;

  friend bool operator==(const refusal&, const refusal&) = default;
};

/// Done, nothing to say.
struct done {
  static constexpr std::uint32_t wire_number = 1;

  static void fields(auto&, auto&) {}

  friend bool operator==(const done&, const done&) = default;
};

struct ticket_reply {
  ticket_number ticket;
  ticket_state state{};
  bool passed_at_once = false;          // this very join was let through
  wall_time ends{};                     // WAITING: ticket expires; ADMITTED: claim before; ACTIVE: visit expires
  std::vector<std::string> groups = {}; // the buyer groups that this join gave
  std::uint32_t overflow_lane = 0;      // in which it waits; 0: none
  end_reason reason = end_reason::none;
  bool is_missed = false; // its turn is kept without a slot; WAITING: it has claimed, and is next

  static constexpr std::uint32_t wire_number = 3;

  static void fields(auto& m, auto& f) {
    f(1, m.ticket)(2, m.state)(3, m.passed_at_once)(4, m.ends)(100, m.groups)(240, m.overflow_lane)(241, m.reason);
    f(242, m.is_missed);
  }

  friend bool operator==(const ticket_reply&, const ticket_reply&) = default;
};

/// The claimed turn. Everything the admission token is made of, so that a repeated claim gives the same bytes.
struct visit_reply {
  ticket_number ticket;
  admission_id id;
  wall_time claimed{};
  wall_time expires{};

  static constexpr std::uint32_t wire_number = 4;

  static void fields(auto& m, auto& f) { f(1, m.ticket)(2, m.id)(3, m.claimed)(4, m.expires); }

  friend bool operator==(const visit_reply&, const visit_reply&) = default;
};

struct hold_reply {
  hold_id hold;
  std::vector<priced_part> parts;
  std::int64_t amount = 0;
  std::string currency;
  wall_time expires{};
  std::int64_t expires_in_ms = 0;
  bool is_offer = false; // from a waiting list
  std::optional<replaced_items> replaces = std::nullopt;

  static constexpr std::uint32_t wire_number = 5;

  static void fields(auto& m, auto& f) {
    f(1, m.hold)(2, m.parts)(3, m.amount)(4, m.currency)(5, m.expires)(6, m.expires_in_ms)(120, m.is_offer);
    f(240, m.replaces);
  }

  friend bool operator==(const hold_reply&, const hold_reply&) = default;
};

struct reservation_reply {
  reservation_id reservation;
  hold_id hold;
  reservation_state state{};
  std::string reason; // of failed
  std::vector<priced_part> parts;
  std::int64_t amount = 0;
  std::string currency;
  wall_time created{};
  wall_time changed{};
  std::optional<wall_time> silent_since = std::nullopt; // the provider does not answer
  // The rest since feature level 5.
  payment_method method{};
  payment_account account = {};
  provider_ref ref = {};
  std::string redirect_url = {};                      // only while the buyer is to pay there
  std::optional<wall_time> pay_before = std::nullopt; // while the buyer is at the provider's or the shop's checkout
  std::string continue_url = {};                      // see checkout_terms
  std::string order_id = {};                          // the shop's, with the method `external`
  std::vector<refund_record> refunds = {};            // oldest first
  dispute_state dispute{};
  bool restored = false; // rebuilt from the provider's or the shop's records after a restore
  std::optional<box_office_sale> box_office = std::nullopt;
  std::optional<rebooking> replaces = std::nullopt;
  bool has_paid_prices = false;    // see `reservation`
  bool is_from_selection = false;  // likewise
  std::int64_t dispute_amount = 0; // likewise

  static constexpr std::uint32_t wire_number = 6;

  static void fields(auto& m, auto& f) {
    f(1, m.reservation)(2, m.hold)(3, m.state)(4, m.reason)(5, m.parts)(6, m.amount)(7, m.currency);
    f(8, m.created)(9, m.changed)(10, m.silent_since);
    f(11, m.method).unless(payment_account{}, 12, m.account).unless(provider_ref{}, 13, m.ref)(14, m.redirect_url);
    f(15, m.pay_before)(16, m.continue_url)(17, m.order_id)(18, m.refunds)(19, m.dispute)(20, m.restored);
    f(215, m.box_office)(240, m.replaces)(251, m.has_paid_prices)(261, m.dispute_amount)(270, m.is_from_selection);
  }

  friend bool operator==(const reservation_reply&, const reservation_reply&) = default;
};

struct reservations_reply {
  std::vector<reservation_reply> reservations; // newest first
  std::vector<hold_reply> holds = {};          // that are not being paid for; a leader of an older version sends none
  std::vector<std::string> groups = {};        // the user's buyer groups

  static constexpr std::uint32_t wire_number = 7;

  static void fields(auto& m, auto& f) { f(1, m.reservations)(2, m.holds)(100, m.groups); }

  friend bool operator==(const reservations_reply&, const reservations_reply&) = default;
};

struct booking_tickets {
  reservation_reply booking;
  std::vector<issued_ticket> tickets; // none unless it is or was confirmed
  buyer_contact contact;
  // For receipts; a leader of an older version sends neither.
  std::vector<priced_part> bought = {}; // the items as they were paid for; empty: those of `booking`
  wall_time confirmed{};                // zero: not known
  std::uint32_t link_generation = 0;

  static void fields(auto& m, auto& f) {
    f(1, m.booking)(2, m.tickets)(3, m.contact)(4, m.bought)(5, m.confirmed)(6, m.link_generation);
  }

  friend bool operator==(const booking_tickets&, const booking_tickets&) = default;
};

struct tickets_reply {
  std::vector<booking_tickets> bookings;

  static constexpr std::uint32_t wire_number = 160;

  static void fields(auto& m, auto& f) { f(1, m.bookings); }

  friend bool operator==(const tickets_reply&, const tickets_reply&) = default;
};

/// An event's definition was applied.
struct event_reply {
  event_number number;
  std::uint32_t revision = 0; // counts applied definitions that changed something
  bool changed = false;
  std::string conflicts = {}; // by force: which seats stay with their owners against the definition

  static constexpr std::uint32_t wire_number = 8;

  static void fields(auto& m, auto& f) { f(1, m.number)(2, m.revision)(3, m.changed)(4, m.conflicts); }

  friend bool operator==(const event_reply&, const event_reply&) = default;
};

struct registered_reply {
  event_number number;
  slot_number slot;
  bool created = false;

  static constexpr std::uint32_t wire_number = 9;

  static void fields(auto& m, auto& f) { f(1, m.number)(2, m.slot)(3, m.created); }

  friend bool operator==(const registered_reply&, const registered_reply&) = default;
};

/// A node joined, or had joined before.
struct joined_reply {
  node_id node{};
  std::uint32_t generation = 0;  // of its disk, see node_entry
  std::uint32_t replication = 0; // members that hold each partition

  static constexpr std::uint32_t wire_number = 10;

  static void fields(auto& m, auto& f) { f(1, m.node)(2, m.generation)(3, m.replication); }

  friend bool operator==(const joined_reply&, const joined_reply&) = default;
};

struct consumers_reply {
  std::vector<consumer> consumers;         // by name
  std::vector<sent_notices> notified = {}; // see consumers_state

  static constexpr std::uint32_t wire_number = 11;

  static void fields(auto& m, auto& f) { f(1, m.consumers)(2, m.notified); }

  friend bool operator==(const consumers_reply&, const consumers_reply&) = default;
};

/// Answers `ask_owner`.
struct owner_reply {
  std::string user;

  static constexpr std::uint32_t wire_number = 12;

  static void fields(auto& m, auto& f) { f(1, m.user); }

  friend bool operator==(const owner_reply&, const owner_reply&) = default;
};

/// Answers `ask_asset`.
struct asset_reply {
  std::string content;

  static constexpr std::uint32_t wire_number = 241;

  static void fields(auto& m, auto& f) { f(1, m.content); }

  friend bool operator==(const asset_reply&, const asset_reply&) = default;
};

using reply = large_variant<
    std::variant<done, refusal, ticket_reply, visit_reply, hold_reply, reservation_reply, reservations_reply,
                 event_reply, registered_reply, joined_reply, consumers_reply, owner_reply, tickets_reply, scan_reply,
                 contact_reply, owners_reply, waiting_list_reply, erasure_reply, retention_reply, obstacles_reply,
                 erasure_listed, change_preview, asset_reply, clients_reply>>;

} // namespace sluice::domain
