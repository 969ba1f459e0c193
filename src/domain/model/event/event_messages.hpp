// What an event can be told and asked.
//
// In every *_messages.hpp: a command comes from outside through the log, a query from outside past it, a tell from another
// entity of the same placement group within one log entry, and a note from another placement group through its outbox.
// What crosses the log or the network has a `wire_number` (in proto/sluice/message.proto, never reused) and lists its fields,
// see base/core/wire/wire_format.hpp. A command that older programs do not understand says from which feature level on it may be
// logged, see feature_level.hpp.
#pragma once

#include "base/core/ids.hpp"
#include "base/core/large_variant.hpp"
#include "domain/model/announcements/message_types.hpp"
#include "domain/model/definition/event_definition.hpp"
#include "domain/model/definition/lookups.hpp"
#include "domain/model/event/check_messages.hpp"
#include "domain/model/exchange/exchange_messages.hpp"
#include "domain/model/feature_level.hpp"
#include "domain/model/open_money/open_money.hpp"
#include "domain/model/privacy/erasure_messages.hpp"
#include "domain/model/pulse.hpp"
#include "domain/model/queue/client_messages.hpp"
#include "domain/model/queue/join_messages.hpp"
#include "domain/model/rebooking/rebooking_messages.hpp"
#include "domain/model/rules/group_grant.hpp"
#include "domain/model/rules/route_messages.hpp"
#include "domain/model/seating/seating_messages.hpp"
#include "domain/model/tickets/ticket_messages.hpp"
#include "domain/model/waitlist/waitlist_messages.hpp"

#include <algorithm>
#include <cstdint>
#include <memory>
#include <string>
#include <variant>
#include <vector>

namespace sluice::domain {

/// Command. The whole definition; the first one founds the event.
struct define_event {
  event_definition definition;
  std::uint64_t index_seed = 0; // makes the user index unpredictable; only the first one counts
  std::string by;               // name of the admin key, for the audit; so in all commands of operators
  std::string request_id = {};  // random, from the bridge: repeated with the same one, a command acts once; likewise
  bool force = false;           // although seats have owners: those keep what they have
  bool after_restore = false;   // the lost cluster may have sold under this definition; see restores.hpp
  std::optional<std::uint32_t> expected_revision = std::nullopt; // that the preview was made for; 0: no event
  bool allows_cuts = false;                                      // an area may get fewer places than are held or sold
  bool is_live_edit = false;      // staff have changed settings without the event's file, which would undo that
  bool has_lost_bookings = false; // a new event then waits until the operator has repeated them

  static constexpr std::uint32_t wire_number = 2;

  static void fields(auto& m, auto& f) {
    f(1, m.definition).fixed(2, m.index_seed)(3, m.by)(4, m.request_id)(5, m.force)(6, m.after_restore);
    f(7, m.expected_revision)(8, m.allows_cuts)(9, m.is_live_edit)(10, m.has_lost_bookings);
  }

  std::uint32_t level() const {
    return std::max({definition.cancel_until.is_default() ? 1u : cancel_deadline_level,
                     definition.payment.empty() && definition.checkout_url.empty() ? 1u : accounts_level,
                     definition.provider.is_set() ? identity_provider_level : 1u,
                     sale_settings_level_of(definition),
                     definition.provider.login.empty() ? 1u : login_level,
                     after_restore ? accounts_level : 1u,
                     has_lost_bookings ? discarded_event_level : 1u,
                     has_floors_or_shapes(definition) ? places_level : 1u,
                     has_billing_settings(definition) ? billing_level : 1u,
                     expected_revision ? counter_level : 1u,
                     definition.retention_seconds == 0 ? 1u : erasure_level,
                     needs_catalogue_level(definition) ? catalogue_level : 1u,
                     allows_cuts || is_live_edit ? correction_level : 1u,
                     needs_registration_level(definition) ? registration_level : 1u,
                     definition.asset_digests().empty() ? 1u : assets_level,
                     level_of<event_definition>(definition, event_table),
                     definition.shared_addresses.empty() ? 1u : clients_level,
                     definition.languages.empty() ? 1u : languages_level,
                     needs_group_rules_level(definition) ? group_rules_level : 1u,
                     level_of<admission_settings>(definition.admission, admission_table)});
  }
};

/// Tell of an event to itself: the event is still deciding about another definition, so this one waits a superstep.
struct put_off_definition {
  std::shared_ptr<const define_event> wish;
  std::uint32_t steps = 0; // supersteps that it may still wait
};

enum class event_action : std::uint8_t {
  open = 1,
  pause = 2,
  resume = 3,
  close = 4,
  remove = 5,
  say = 6,
  drain = 7,
  draw = 8,
};

constexpr bool is_known(event_action a) {
  return a >= event_action::open && a <= event_action::draw;
}

/// Command. `say` sets the message shown to everyone waiting, `draw` tells the public value that the raffle waits for.
struct control_event {
  event_action action{};
  std::string text;
  bool force = false; // remove the event although seats are sold
  std::string by;
  std::string request_id = {};

  static constexpr std::uint32_t wire_number = 3;

  static void fields(auto& m, auto& f) { f(1, m.action)(2, m.text)(3, m.force)(4, m.by)(5, m.request_id); }
};

/// Below `deferral_level`, a removal or an erasure waits so many supersteps. No other chain of messages is longer, unless it meets a definition.
constexpr std::uint32_t removal_steps = 10;

/// Tell of an event to itself: decide about the removal `steps` supersteps later, after all else that the entry does to
/// the group.
struct put_off_removal {
  control_event wish;
  std::uint32_t steps = 0;
};

/// Command. Changes a running event's admission at once.
struct set_admission {
  admission_patch patch;
  std::string by;
  std::string request_id = {};

  static constexpr std::uint32_t wire_number = 4;

  static void fields(auto& m, auto& f) { f(1, m.patch)(2, m.by)(3, m.request_id); }

  std::uint32_t level() const { return level_of(patch); }
};

/// Command of the holder of a queue token.
struct leave {
  std::string user;
  ticket_number ticket;

  static constexpr std::uint32_t wire_number = 6;

  static void fields(auto& m, auto& f) { f(1, m.user)(2, m.ticket); }
};

/// Command of the holder of a queue token.
struct claim_turn {
  std::string user;
  ticket_number ticket;
  admission_id id;            // random, from the bridge; the first claim's is kept
  bool is_background = false; // nobody looks at the page, so the rest of the claim window is added to the visit

  static constexpr std::uint32_t wire_number = 7;

  static void fields(auto& m, auto& f) { f(1, m.user)(2, m.ticket)(3, m.id)(4, m.is_background); }

  std::uint32_t level() const { return is_background ? kept_turn_level : 1; }
};

/// Command of the holder of a queue token.
struct complete_visit {
  std::string user;
  ticket_number ticket;

  static constexpr std::uint32_t wire_number = 8;

  static void fields(auto& m, auto& f) { f(1, m.user)(2, m.ticket); }
};

/// Command of a node: the owners of these tickets, who wait, have been silent for too long. Feature level 4.
struct mark_away {
  std::vector<ticket_number> tickets;

  static constexpr std::uint32_t wire_number = 11;

  static void fields(auto& m, auto& f) { f.steps(1, m.tickets); }
};

/// Command of a node: the holder of the queue token was heard of again. Feature level 4.
struct come_back {
  std::string user;
  ticket_number ticket;

  static constexpr std::uint32_t wire_number = 12;

  static void fields(auto& m, auto& f) { f(1, m.user)(2, m.ticket); }
};

/// Command of a node: the line's rate, within what the event allows. Feature level 4.
struct steer {
  std::uint32_t users_per_minute = 0;
  std::string why;

  static constexpr std::uint32_t wire_number = 13;

  static void fields(auto& m, auto& f) { f(1, m.users_per_minute)(2, m.why); }
};

/// Command of a node: the admission rate that the payment account's rate limit allows this event; 0: no limit.
struct cap_admission {
  std::uint32_t users_per_minute = 0;
  std::string why;

  static constexpr std::uint32_t wire_number = 72;

  static void fields(auto& m, auto& f) { f(1, m.users_per_minute)(2, m.why); }

  static std::uint32_t level() { return accounts_level; }
};

/// Command of a node: lots are drawn, see waiting_room::lots. Feature level 4.
struct draw_places {
  std::string seed;          // 64 hexadecimal digits
  std::string root;          // over all who joined until then, likewise
  std::string phase_id = {}; // so that a late repeat cannot draw the next phase with a known seed
  std::uint32_t step = 0;    // with more queue entries, the draw takes steps of so many; 0: it never does

  /// Takes some tens of milliseconds, and is more than can join within a log entry.
  static constexpr std::uint32_t usual_step = 32'768;
  static constexpr std::uint32_t wire_number = 14;

  static void fields(auto& m, auto& f) { f(1, m.seed)(2, m.root)(240, m.phase_id)(241, m.step); }

  std::uint32_t level() const { return step > 0 ? stepped_draw_level : phase_id.empty() ? 1 : registration_level; }
};

/// Command of a node: its signed word on the order of the line so far. Feature level 4.
struct state_order {
  std::string statement;

  static constexpr std::uint32_t wire_number = 15;

  static void fields(auto& m, auto& f) { f(1, m.statement); }
};

/// Command of a node: the owners of these tickets used the site behind the gate lately. Feature level 4.
struct renew_visits {
  std::vector<ticket_number> tickets;

  static constexpr std::uint32_t wire_number = 16;

  static void fields(auto& m, auto& f) { f.steps(1, m.tickets); }
};

/// Command of a node: the site behind the gate has finished with the owners of these tickets. Feature level 6.
struct end_visits {
  std::vector<ticket_number> tickets;

  /// The visits last this much longer, so that the site's last page can load.
  static constexpr std::chrono::seconds grace{10};
  static constexpr std::uint32_t wire_number = 240;

  static void fields(auto& m, auto& f) { f.steps(1, m.tickets); }

  static std::uint32_t level() { return visit_limit_level; }
};

/// Note of the ranking: counts up to this sequence have arrived.
struct count_received {
  std::uint64_t sequence = 0;

  static constexpr std::uint32_t wire_number = 10;

  static void fields(auto& m, auto& f) { f(1, m.sequence); }
};

struct stock_counts {
  std::uint32_t available = 0;
  std::uint32_t held = 0; // pinned ones included
  std::uint32_t confirmed = 0;
  std::uint32_t blocked = 0;

  std::uint32_t capacity() const { return available + held + confirmed + blocked; }

  stock_counts& operator+=(const stock_counts& other) {
    available += other.available;
    held += other.held;
    confirmed += other.confirmed;
    blocked += other.blocked;
    return *this;
  }

  stock_counts& operator-=(const stock_counts& other) {
    available -= other.available;
    held -= other.held;
    confirmed -= other.confirmed;
    blocked -= other.blocked;
    return *this;
  }

  static void fields(auto& m, auto& f) { f(2, m.available)(3, m.held)(4, m.confirmed)(5, m.blocked); }

  friend bool operator==(const stock_counts&, const stock_counts&) = default;
};

/// Tell of a block or area: its counts after the entry's changes.
struct stock_changed {
  block_number block;
  stock_counts counts;
  std::optional<std::vector<seat_change>> seats = std::nullopt; // only after `track_seats`
  std::vector<std::string> holders = {};                        // the users of its new holds
  area_shares reserved = {};                                    // what members have not taken
};

/// Tell of a block or area, in answer to `ask_taken`: what of it has an owner.
struct stock_taken {
  block_number block;
  std::vector<seat_index> seats; // the held or sold ones of those asked about, ascending
  std::uint32_t count = 0;       // all that are held or sold
};

/// Tell of a session: its visit is over, and another user can enter.
struct visit_done {
  std::string user;
  ticket_number ticket;
};

/// Tell of a session: its visitor holds seats or pays for some, or does so no longer. Only where `visit_terms` ask for it,
/// and below feature level 5.
struct holding_changed {
  ticket_number ticket;
  bool holds = false;
};

/// Tell of a session: so many people of its visit need no stock reserved. It replaces `holding_changed` from feature level 5.
struct served_changed {
  ticket_number ticket;
  std::uint32_t served = 0;
};

/// Tell of a session, in reply to `check_served`: one more person of the ticket already has seats.
struct person_served {
  ticket_number ticket;
};

/// Tell of a session: seats were paid for, or given back (`seats` and `amount` negative).
struct sale_settled {
  std::int64_t seats = 0;
  std::int64_t amount = 0;
  std::string user = {};        // of a purchase
  std::uint32_t people = 1;     // who made it together
  bool is_by_operator = false;  // says nothing about what people in the queue will buy
  std::uint32_t extras = 0;     // of `seats`, in a purchase
  std::int64_t test_amount = 0; // how the revenue from test accounts has changed
};

/// Tell of a session: the number of answers that the payment provider owes changed. While it owes any, the event cannot
/// be removed: the charge would be forgotten with the group.
struct charges_changed {
  std::int32_t by = 0;    // 1, -1 or 0
  std::int32_t rests = 0; // likewise, of given-up payments that the provider does not know, and might still report
  std::int32_t stuck = 0; // likewise, of reservations that are STUCK
  // The rest since feature level 5.
  std::int32_t checkouts = 0; // likewise, of buyers at the provider's or the shop's checkout
  std::uint32_t begun = 0;    // 1 for a new payment
  std::int32_t failed = 0;    // 1, -1 or 0, of refunds that are owed
  std::int64_t owed = 0;      // their amount
  // The rest since feature level 6.
  std::int32_t payouts = 0;    // 1, -1 or 0, of refunds that the box office is to hand over
  std::int64_t payout = 0;     // their amount
  std::int32_t rebookings = 0; // likewise, of rebookings that have failed
  open_money open = {};        // how it has changed; since feature level 8
};

/// Tell of a session. Only the event knows the current deadline and what is frozen; it replies with `refund_checked`.
struct check_refund {
  std::string user;
  refund_request wish;
};

/// Tell of a session. The event refuses the command, passes it to the reservation's owner, or replies with `restore_checked`.
struct check_restore {
  restore_payment wish;
};

/// Tell of a session: it has this reservation from here on, which was restored or made at the box office.
struct owner_changed {
  reservation_id reservation;
  std::optional<hold_id> hold; // empty: it has no seats
  std::string user;
};

/// Tell of a session that lacks the reservation to assign: an earlier copy of the command may have moved it.
struct check_assignment {
  assign_reservation wish;
  std::string asked; // that session's user
};

using event_message = large_variant<std::variant<
    pulse, define_event, put_off_definition, control_event, put_off_removal, set_admission, join, leave, claim_turn,
    complete_visit, mark_away, come_back, steer, draw_places, state_order, renew_visits, count_received, stock_changed,
    stock_taken, holding_changed, visit_done, sale_settled, charges_changed, note_mismatches, settle_mismatch,
    note_warm_up, check_refund, cancel_event, cap_admission, route_hold, types_changed, check_restore, owner_changed,
    check_assignment, served_changed, person_served, check_ins_changed, set_off_sale, cancel_area, list_user,
    leave_waiting_list, pause_offers, accept_area_terms, offer_settled, offer_ended, reconsider_user, buyer_standing,
    erase_users, deferred_erasure, session_released, note_retention, end_visits, message_holders, items_withheld,
    begin_replacement, replace_items, replacement_settled, pin_items, check_pin, release_pin, forward_refund,
    refund_forwarded, join_checked, remove_client, set_blocked_clients, entry_stock_changed, hold_ended_by_staff,
    check_loss, note_identity>>;

/// The user's own ticket.
struct ask_ticket {
  std::string user;
  ticket_number ticket;

  static constexpr std::uint32_t wire_number = 9;

  static void fields(auto& m, auto& f) { f(1, m.user)(2, m.ticket); }
};

/// Whose session has a hold or a reservation; answered with `owner_reply`. Pass the bytes of either id as `reservation`. The
/// event knows the owners of restored and assigned reservations, and finds all others by the id's `queue_entry`. The answer
/// can be wrong for an id from before feature level 5, which that session then does not know.
struct ask_owner {
  reservation_id reservation;

  static constexpr std::uint32_t wire_number = 70;

  static void fields(auto& m, auto& f) { f(1, m.reservation); }

  static std::uint32_t level() { return accounts_level; }
};

using event_query = std::variant<ask_ticket, ask_owner, ask_entry_owners, ask_waiting_list, ask_retention, ask_clients>;

} // namespace sluice::domain
