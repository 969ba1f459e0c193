// What happened, for the feed: enough to recount every seat and every place in the line without the machines.
#pragma once

#include "base/core/ids.hpp"
#include "base/core/large_variant.hpp"
#include "base/core/time/time.hpp"
#include "domain/model/announcements/message_types.hpp"
#include "domain/model/definition/schedule_change.hpp"
#include "domain/model/exchange/exchange_facts.hpp"
#include "domain/model/privacy/erasure_messages.hpp"
#include "domain/model/replies.hpp"
#include "domain/model/rules/group_grant.hpp"
#include "domain/model/rules/rule_facts.hpp"
#include "domain/model/seating/seating_messages.hpp"
#include "domain/model/session/saved_selection.hpp"
#include "domain/model/states.hpp"
#include "domain/model/tickets/ticket_facts.hpp"
#include "domain/model/waitlist/waitlist_facts.hpp"

#include <cstdint>
#include <string>
#include <variant>
#include <vector>

namespace sluice::domain {

struct event_changed {
  std::string what; // "defined", "open", "pause", …
  std::uint32_t users_per_minute = 0;
  std::uint32_t max_active_users = 0;
  std::string by;                   // name of the admin key
  std::string detail = {};          // of "defined": which seats stay with their owners against the definition
  std::uint32_t limit_per_user = 0; // of "defined", since feature level 5

  static constexpr std::uint32_t wire_number = 1;

  static void fields(auto& m, auto& f) {
    f(1, m.what)(2, m.users_per_minute)(3, m.max_active_users)(4, m.by)(5, m.detail)(6, m.limit_per_user);
  }
};

/// Of the catalogue, for the audit: what was done to keys, nodes and the cluster as a whole.
struct cluster_changed {
  std::string what;    // "key added", "node drained", …
  std::string subject; // whose name it is about; empty: the cluster
  std::string detail;
  std::string by; // name of the admin key; empty: a node by itself

  static constexpr std::uint32_t wire_number = 9;

  static void fields(auto& m, auto& f) { f(1, m.what)(2, m.subject)(3, m.detail)(4, m.by); }
};

struct user_joined {
  ticket_number ticket;
  std::string user;
  std::vector<std::string> party = {};  // who shares the ticket
  std::uint32_t lane = 0;               // 0: that of everybody without an access code
  std::vector<std::string> groups = {}; // buyer groups; since feature level 5
  std::string mark = {}; // in the public order log; stored only when `user` is erased, since it follows from that
  std::vector<std::string> earlier_groups = {}; // from grants and earlier joins, if the phase needed one; since level 7

  static constexpr std::uint32_t wire_number = 2;

  static void fields(auto& m, auto& f) {
    f(1, m.ticket)(2, m.user)(3, m.party)(4, m.lane)(100, m.groups).bytes(225, m.mark)(250, m.earlier_groups);
  }
};

/// Let through, in this order.
struct users_admitted {
  std::vector<ticket_number> tickets;

  static constexpr std::uint32_t wire_number = 3;

  static void fields(auto& m, auto& f) { f(1, m.tickets); }
};

struct turn_claimed {
  ticket_number ticket;

  static constexpr std::uint32_t wire_number = 4;

  static void fields(auto& m, auto& f) { f(1, m.ticket); }
};

struct ticket_ended {
  ticket_number ticket;
  ticket_state state{};

  static constexpr std::uint32_t wire_number = 5;

  static void fields(auto& m, auto& f) { f(1, m.ticket)(2, m.state); }
};

/// Of those who wait: who has been silent for too long, and who was heard of again. Feature level 4.
struct presence_changed {
  std::vector<ticket_number> away;
  std::vector<ticket_number> back;

  static constexpr std::uint32_t wire_number = 11;

  static void fields(auto& m, auto& f) { f(1, m.away)(2, m.back); }
};

/// Of entries that were admitted, and did not claim within the claim window. Feature level 9.
struct turns_kept {
  std::vector<ticket_number> missed = {};     // their slots are free for others
  std::vector<ticket_number> back = {};       // they have claimed since, and are next
  std::vector<ticket_number> readmitted = {}; // they have a slot again

  static constexpr std::uint32_t wire_number = 247;

  static void fields(auto& m, auto& f) { f(1, m.missed)(2, m.back)(3, m.readmitted); }
};

/// These visits last as long as if they began now, since the site behind the gate was used. Feature level 4.
struct visits_renewed {
  std::vector<ticket_number> tickets;

  static constexpr std::uint32_t wire_number = 14;

  static void fields(auto& m, auto& f) { f(1, m.tickets); }
};

/// Lots were drawn: everybody who waited got a new ticket, numbered on from the last one, in this order of the former ones.
/// Feature level 4.
struct places_drawn {
  std::string seed;
  std::string root;                   // over all who joined until then
  std::string value;                  // the public one
  ticket_number entrants;             // the last one that took part; later ones follow as they came
  std::vector<ticket_number> tickets; // read them with `order_of`
  std::string phase_id = {};
  std::string waiting =
      {}; // instead of `tickets`, after a draw in steps: a bit for each number from 1, the lowest first

  static constexpr std::uint32_t wire_number = 12;

  static void fields(auto& m, auto& f) {
    f(1, m.seed)(2, m.root)(3, m.value)(4, m.entrants)(5, m.tickets)(240, m.phase_id).bytes(241, m.waiting);
  }
};

/// A node's signed word on the order of the line so far. Feature level 4.
struct order_stated {
  std::string statement;

  static constexpr std::uint32_t wire_number = 13;

  static void fields(auto& m, auto& f) { f(1, m.statement); }
};

/// A block or area was defined or redefined: its capacity from here on, and how much of it is blocked.
struct stock_defined {
  block_number block;
  std::uint32_t capacity = 0;
  std::uint32_t blocked = 0;

  static constexpr std::uint32_t wire_number = 6;

  static void fields(auto& m, auto& f) { f(1, m.block)(2, m.capacity)(3, m.blocked); }
};

/// What tickets for seats say from here on: the block, the row and the number. Only what is new. Feature level 4.
struct seats_named {
  struct name {
    seat_index seat = 0; // as stock_moved has it
    std::string id;
    std::string row;
    std::string number;
  };

  block_number block;
  std::string id; // of the block
  std::vector<name> seats;

  static constexpr std::uint32_t wire_number = 10;
};

enum class stock_move : std::uint8_t {
  held = 1,
  released = 2, // by its owner or a compensation
  lapsed = 3,   // by time
  pinned = 4,
  confirmed = 5,
  returned = 6, // confirmed stock came back
  unpinned = 7, // pinned or confirmed stock is only held again: its payment failed
};

constexpr bool is_known(stock_move m) {
  return m >= stock_move::held && m <= stock_move::unpinned;
}

/// One hold's part in one block or area moved.
struct stock_moved {
  block_number block;
  hold_id hold;
  stock_move move{};
  std::vector<seat_index> seats; // of a seat block
  std::uint32_t quantity = 0;    // of an area

  static constexpr std::uint32_t wire_number = 7;

  static void fields(auto& m, auto& f) { f(1, m.block)(2, m.hold)(3, m.move)(4, m.seats)(5, m.quantity); }
};

struct reservation_moved {
  reservation_id reservation;
  hold_id hold;
  std::string user;
  reservation_state state{};
  std::uint32_t seats = 0;
  std::int64_t amount = 0;
  std::string reason;
  std::string currency = {}; // these two since feature level 4
  std::vector<priced_part> parts = {};
  // The rest since feature level 5.
  payment_method method{};
  payment_account account = {};
  provider_ref ref = {};
  std::string order_id = {};
  bool restored = false; // consumers may have seen this reservation before the cluster was restored
  /// Of a cancelled reservation: its latest refund that Sluice was asked for, without `parts`.
  std::optional<refund_record> refund = std::nullopt;
  std::optional<box_office_sale> box_office = std::nullopt;
  std::uint32_t link_generation = 0; // see `reservation`
  bool has_paid_prices = false;      // likewise
  bool is_from_selection = false;    // see `book_selection`

  static constexpr std::uint32_t wire_number = 8;

  static void fields(auto& m, auto& f) {
    f(1, m.reservation)(2, m.hold)(3, m.user)(4, m.state)(5, m.seats)(6, m.amount)(7, m.reason)(8, m.currency);
    f(9, m.parts)(10, m.method).unless(payment_account{}, 11, m.account).unless(provider_ref{}, 12, m.ref);
    f(13, m.order_id)(14, m.restored)(15, m.refund)(215, m.box_office)(241, m.link_generation)(251, m.has_paid_prices);
    f(270, m.is_from_selection);
  }
};

/// What came of one call to the payment provider. Feature level 4.
struct payment_stepped {
  reservation_id reservation;
  charge_step step{};
  std::uint32_t attempt = 0;
  charge_outcome outcome{};
  std::string reason;

  static constexpr std::uint32_t wire_number = 15;

  static void fields(auto& m, auto& f) { f(1, m.reservation)(2, m.step)(3, m.attempt)(4, m.outcome)(5, m.reason); }
};

/// The turn of somebody who had to wait has come. Only where the event sends notices.
struct user_called {
  ticket_number ticket;
  std::string user;
  wall_time claim_before{};

  static constexpr std::uint32_t wire_number = 16;

  static void fields(auto& m, auto& f) { f(1, m.ticket)(2, m.user)(3, m.claim_before); }
};

/// What a warm-up or a reconciliation found, or what an operator did about it. Feature level 4.
struct sale_checked {
  std::string what;     // "warmed_up", "warm_up_failed", "mismatch", "agreed", "accepted", "repaired"
  std::string mismatch; // the id of the one that was accepted or repaired
  std::string detail;
  std::string by;
  std::vector<block_number> stopped = {}; // of "mismatch": all that sell nothing from here on

  static constexpr std::uint32_t wire_number = 17;

  static void fields(auto& m, auto& f) { f(1, m.what)(2, m.mismatch)(3, m.detail)(4, m.by)(5, m.stopped); }
};

/// A refund was created, or changed its state. Every refund has these, also that of a whole cancellation. Feature level 5.
struct refund_moved {
  reservation_id reservation;
  std::string user;
  std::string currency;
  refund_record refund;
  bool is_new = false; // the first record of this refund: its seats and its amount leave the sale's totals now
  std::optional<refund_state> before = std::nullopt; // empty in the refund's first record
  bool cancels = false;                              // the reservation is cancelled, by this refund or earlier
  std::string by = {};                               // these two of a resolution by an operator
  std::string note = {};
  bool is_by_hand = false;           // of a box office booking: the organiser returns the money
  std::uint32_t link_generation = 0; // see `reservation`
  /// It has succeeded for a cancelled reservation, whose state will not say so. Since feature level 7.
  bool needs_notice = false;
  // The rest since feature level 8.
  std::uint32_t revision = 0;                     // see `reservation`
  std::optional<std::int64_t> due = std::nullopt; // of an unpaid invoice, after this refund

  static constexpr std::uint32_t wire_number = 18;

  static void fields(auto& m, auto& f) {
    f(1, m.reservation)(2, m.user)(3, m.currency)(4, m.refund)(5, m.is_new)(6, m.before)(7, m.cancels)(8, m.by);
    f(9, m.note)(215, m.is_by_hand)(241, m.link_generation)(250, m.needs_notice)(260, m.revision)(261, m.due);
  }
};

/// Something happened to a reservation that changes neither its state nor a refund. Feature level 5.
struct payment_noted {
  reservation_id reservation;
  std::string user;   // the owner, from here on
  std::string what;   // "redirected", "rejected", "disputed", "dispute_won", "dispute_lost", "assigned",
                      // "received", "reversed", "adjusted", "rebooked", "rebooking_failed" or "rebooking_resolved"
  std::string detail; // of "rejected": what did not match the reservation; of "assigned": the operator's reason
  std::string by = {};
  provider_ref ref = {};
  std::int64_t amount = 0; // of "dispute_lost": what all lost disputes have taken; 0: not known. Since feature level 6
  std::optional<reservation_id> replaces = std::nullopt; // of a rebooking; likewise
  std::optional<tender> original = std::nullopt;         // of "received": see `box_office_sale`
  // The rest since feature level 8. `amount` of "disputed" is what was withdrawn, and of "adjusted" the change of the revenue.
  std::uint32_t revision = 0;                       // of a dispute; see `reservation`
  std::optional<tender> received_as = std::nullopt; // of "received": see `box_office_sale`
  wall_time paid_at{};                              // likewise; zero: now

  static constexpr std::uint32_t wire_number = 19;

  /// In the feed.
  std::string type() const { return (what == "assigned" || replaces ? "reservation." : "payment.") + what; }

  static void fields(auto& m, auto& f) {
    f(1, m.reservation)(2, m.user)(3, m.what)(4, m.detail)(5, m.by).unless(provider_ref{}, 6, m.ref)(7, m.amount);
    f(8, m.replaces)(9, m.original)(10, m.revision)(11, m.received_as)(12, m.paid_at);
  }
};

/// The event's start, its venue or its sale's opening has changed, and this person waits or has a booking. Only where the event
/// sends notices. One record for each person; from feature level 6, one for each address that their bookings have.
struct user_rescheduled {
  std::string user;
  schedule_change change;
  ticket_number ticket = {};                                // their live queue entry; 0: none
  std::optional<reservation_id> reservation = std::nullopt; // a confirmed booking, if the start or the venue changed
  bool is_readmitted = false;                               // the change has undone check-ins of theirs
  bool is_checked_in = false;                               // they have a ticket that stays checked in
  std::uint32_t link_generation = 0;                        // see `reservation`
  bool is_on_waiting_list = false;                          // and has no booking; since `correction_level`

  static constexpr std::uint32_t wire_number = 20;

  static void fields(auto& m, auto& f) {
    f(1, m.user)(2, m.change)(3, m.ticket)(4, m.reservation)(5, m.is_readmitted)(6, m.is_checked_in)(
        7, m.is_on_waiting_list)(241, m.link_generation);
  }
};

using fact = large_variant<
    std::variant<event_changed, user_joined, users_admitted, turn_claimed, ticket_ended, stock_defined, stock_moved,
                 reservation_moved, cluster_changed, seats_named, presence_changed, places_drawn, order_stated,
                 visits_renewed, payment_stepped, user_called, sale_checked, refund_moved, payment_noted, items_held,
                 rules_defined, user_rescheduled, ticket_scanned, tickets_requested, contact_noted, off_sale_changed,
                 items_exchanged, waiting_entry_moved, users_erased, holder_messaged, selection_saved,
                 group_grant_changed, areas_moved, awaited_area_changed, identity_noted, selection_booked, turns_kept>>;

} // namespace sluice::domain
