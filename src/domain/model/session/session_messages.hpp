// What a session can be told and asked.
#pragma once

#include "base/core/errc.hpp"
#include "base/core/ids.hpp"
#include "base/core/large_variant.hpp"
#include "base/core/time/time.hpp"
#include "domain/model/announcements/message_types.hpp"
#include "domain/model/box_office/box_office_messages.hpp"
#include "domain/model/definition/schedule_change.hpp"
#include "domain/model/exchange/exchange_messages.hpp"
#include "domain/model/feature_level.hpp"
#include "domain/model/payment/checkout_messages.hpp"
#include "domain/model/payment/payment_types.hpp"
#include "domain/model/payment/refund_messages.hpp"
#include "domain/model/privacy/erasure_messages.hpp"
#include "domain/model/pulse.hpp"
#include "domain/model/queue/client_messages.hpp"
#include "domain/model/queue/join_messages.hpp"
#include "domain/model/rebooking/rebooking_messages.hpp"
#include "domain/model/rules/group_grant.hpp"
#include "domain/model/rules/route_messages.hpp"
#include "domain/model/session/saved_selection.hpp"
#include "domain/model/stock/parts.hpp"
#include "domain/model/tickets/ticket_messages.hpp"
#include "domain/model/waitlist/waitlist_messages.hpp"

#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <variant>
#include <vector>

namespace sluice::domain {

// ---- the visit -------------------------------------------------------------------------------------------------------

/// What the event grants an admitted user for the whole visit. Limit and currency count only until blocks were told
/// `sale_terms`.
struct visit_terms {
  std::uint32_t limit_per_user = 0;
  milliseconds hold_ttl{};
  std::uint32_t hold_extensions_max = 0;
  milliseconds payment_window{};
  bool keep_active = false;
  std::string currency;
  bool tells_holds = false; // the event wants to know whether the visitor holds anything
  std::uint32_t others = 0; // who came with them, and whose limits they have, too
  bool routed = false;      // see sale_terms

  static void fields(auto& m, auto& f) {
    f(1, m.limit_per_user)(2, m.hold_ttl)(3, m.hold_extensions_max)(4, m.payment_window)(5, m.keep_active);
    f(6, m.currency)(7, m.tells_holds)(8, m.others)(100, m.routed);
  }

  friend bool operator==(const visit_terms&, const visit_terms&) = default;
};

/// Tell of the event: the user claimed the turn.
struct open_visit {
  ticket_number ticket;
  admission_id id;
  log_time expires{};
  visit_terms terms;
  std::vector<std::string> members = {};                  // of the party, when the visit begins; feature level 5
  std::optional<log_time> set_aside_until = std::nullopt; // see stock_demand.hpp
};

/// Tell of the event: the visit ended. No new holds.
struct close_visit {
  ticket_number ticket;
  bool keeps_holds = false; // otherwise those that are not being paid for are released
};

// ---- limits, from feature level 5; see party_shares.hpp -------------------------------------------------------------------

/// Tell of the event: this user's party has begun its visit. The session replies to the leader's with `member_counted`.
struct count_member {
  ticket_number ticket;
  std::string leader;
};

struct member_counted {
  ticket_number ticket;
  std::string user;
  std::uint64_t seats = 0; // charged to the member, except by this leader
};

/// Tell of a leader's session: so many of its seats are charged to this user from now on.
struct share_changed {
  std::string leader;
  std::uint64_t seats = 0;
};

/// Tell of the event: this user led a party whose purchases were not shared, below feature level 5. What the user has beyond
/// the limit is charged to its members.
struct share_excess {
  std::vector<std::string> members;
  std::uint32_t limit = 0;
};

/// Tell of the event: this user was admitted, alone or in a party. The session replies with `person_served` if they have seats.
struct check_served {
  ticket_number ticket;
};

// ---- holds -----------------------------------------------------------------------------------------------------------

/// Of the request body, so that a key cannot be used for two different requests.
using fingerprint = std::array<std::uint64_t, 2>;

/// A client's Idempotency-Key and what it was sent with.
struct idempotency {
  std::string key;
  fingerprint request{};
  std::uint32_t secret = 0; // number of the cluster's secret that the fingerprint was made with; 0: none

  static void fields(auto& m, auto& f) { f(1, m.key).fixed(2, m.request[0]).fixed(3, m.request[1]).fixed(4, m.secret); }

  friend bool operator==(const idempotency&, const idempotency&) = default;
};

/// Command of the holder of an admission token; so in all that carry an `admission`.
struct request_hold {
  idempotency once;
  admission_id admission;
  hold_id hold; // random, from the bridge
  std::vector<wanted_part> parts;
  std::optional<best_wish> best = std::nullopt;
  std::optional<replaced_items> replaces = std::nullopt;
  errc refused = errc::ok; // by the booking to be replaced; this session keeps that refusal under the key
  std::string refusal_detail = {};

  static constexpr std::uint32_t wire_number = 20;

  static void fields(auto& m, auto& f) {
    f(1, m.once)(2, m.admission)(3, m.hold)(4, m.parts)(100, m.best)(240, m.replaces)(250, m.refused)(251,
                                                                                                      m.refusal_detail);
  }

  std::uint32_t level() const {
    if (refused != errc::ok)
      return pin_level;
    return replaces ? replaces->level() : best || names_types(parts) ? rules_level : 1;
  }
};

struct extend_hold {
  admission_id admission;
  hold_id hold;
  std::string request_id; // repeated with the same one, the command extends once

  static constexpr std::uint32_t wire_number = 21;

  static void fields(auto& m, auto& f) { f(1, m.admission)(2, m.hold)(3, m.request_id); }
};

struct release_hold {
  admission_id admission;
  hold_id hold;
  std::string by = {}; // an operator, who needs no admission

  static constexpr std::uint32_t wire_number = 22;

  static void fields(auto& m, auto& f) { f(1, m.admission)(2, m.hold)(3, m.by); }

  std::uint32_t level() const { return by.empty() ? 1 : clients_level; }
};

/// Tell of a block or area: the part is held.
struct part_held {
  hold_id hold;
  block_number block;
  std::vector<held_seat> seats; // of a seat block
  std::uint32_t quantity = 0;   // of an area; so the next two
  std::uint32_t category = 0;
  std::int64_t price = 0;      // of each place
  std::string currency = {};   // of the prices; empty: that of the visit
  override_set needed = {};    // of an area
  bool is_area = quantity > 0; // a rebooking can hold none of its places
};

/// Tell of a block or area: nothing of the part is held.
struct part_refused {
  hold_id hold;
  block_number block;
  errc why{};
  std::vector<seat_index> taken;
  std::uint32_t limit = 0;  // of limit_per_user
  bool needs_route = false; // the hold must come through the event

  static part_refused unrouted(const hold_id& hold, block_number block) {
    return {hold, block, errc::action_not_allowed, {}, 0, true};
  }
};

/// Tell of a block or area: the part is pinned with this fence, or cannot be.
struct part_pinned {
  hold_id hold;
  block_number block;
  log_index fence = 0;
  errc why{};
};

/// Tell of a block or area: the part's deadline passed.
struct part_lapsed {
  hold_id hold;
  block_number block;
};

// ---- payment ---------------------------------------------------------------------------------------------------------

struct pay_hold {
  idempotency once;
  admission_id admission;
  hold_id hold;
  reservation_id reservation; // random, from the bridge; the provider's reference
  payment_method method{};
  std::string card;             // what the provider is given: a token, or one of the sandbox's test numbers
  payment_account account = {}; // the event's, as the bridge knows it; feature level 5
  std::optional<checkout_terms> checkout = std::nullopt; // with the method `redirect`
  buyer_contact contact = {};

  static constexpr std::uint32_t wire_number = 23;

  static void fields(auto& m, auto& f) {
    f(1, m.once)(2, m.admission)(3, m.hold)(4, m.reservation)(5, m.method)(6, m.card);
    f.unless(payment_account{}, 7, m.account)(8, m.checkout);
    f.unless(buyer_contact{}, 160, m.contact);
  }

  std::uint32_t level() const {
    bool has_other_language =
        checkout && !checkout->language.empty() && checkout->language != "en" && checkout->language != "ko";
    if (has_other_language || !contact.language.empty())
      return languages_level;
    if (checkout && checkout->states_tax)
      return payment_split_level;
    if (contact != buyer_contact{})
      return contact.name.empty() ? tickets_level : billing_level;
    return method > payment_method::card || account != payment_account{} || checkout ? accounts_level : 1;
  }
};

/// Command of the owner of the reservation, or of an operator.
struct cancel_reservation {
  reservation_id reservation;
  /// Exempt from the event's cancellation deadline. It needs no feature level: below level 5 every cancellation is exempt, so
  /// a program that skips the field decides the same.
  bool by_operator = false;

  static constexpr std::uint32_t wire_number = 24;

  static void fields(auto& m, auto& f) { f(1, m.reservation)(2, m.by_operator); }
};

using refund_request = std::variant<cancel_reservation, refund_reservation, resolve_refund>;

/// Tell of the event, in reply to `check_refund`.
struct refund_checked {
  refund_request wish;
  std::optional<wall_time> deadline; // empty: buyers can never cancel
  bool is_frozen = false;
  std::shared_ptr<const rule_set> requirements = nullptr; // null: no item requires another
};

/// Command of the payment desk: the outcome of a charge.
struct charge_settled {
  reservation_id reservation;
  charge_step step{};
  std::uint32_t attempt = 0; // of the charge answered; an older one is ignored
  charge_outcome outcome{};
  std::string reason;
  std::optional<payment_state> payment = std::nullopt; // empty: the provider did not say
  // These only in answer to a charge with `details`.
  std::optional<payment_report> report = std::nullopt;
  call_fault fault = call_fault::none; // why the outcome is `unknown` or `refused`

  static constexpr std::uint32_t wire_number = 25;

  static void fields(auto& m, auto& f) {
    f(1, m.reservation)(2, m.step)(3, m.attempt)(4, m.outcome)(5, m.reason).from_one(6, m.payment);
    f(7, m.report)(8, m.fault);
  }

  std::uint32_t level() const {
    bool is_new =
        report || fault != call_fault::none || step > charge_step::refund || payment > payment_state::refunded;
    return is_new ? accounts_level : 1;
  }
};

/// Command of an operator: the step that a reservation waits for is tried at once, with the same key. Feature level 4.
struct retry_charge {
  reservation_id reservation;

  static constexpr std::uint32_t wire_number = 35;

  static void fields(auto& m, auto& f) { f(1, m.reservation); }
};

/// Tell of a session to itself: another command of this entry is pinning the same hold, so this one waits for the result.
struct deferred_payment {
  std::variant<pay_hold, begin_external_checkout, book_external, release_external> wish;
  std::uint32_t steps = 0; // supersteps that it may still wait
};

// ---- a cancelled event, and restored reservations --------------------------------------------------------------------

/// Tell of the event: holds and payments in progress end. With `refunds`, bookings are cancelled and refunded too.
struct event_cancelled {
  bool refunds = false;
  std::string reason = {};
  std::string by = {};
  wall_time stamp{}; // of the refunds
};

/// Tell of the event: the session writes `user_rescheduled` if the user has a booking or a live queue entry.
struct event_rescheduled {
  schedule_change change;
  ticket_number ticket; // 0: none
  /// A user without a queue entry gets this tell once for each booking; only that of the first confirmed one counts.
  std::optional<reservation_id> of_booking = std::nullopt;
  wall_time readmits_until{}; // check-ins up to this time are undone
  bool is_silent = false;     // the event sends no notices
  bool is_on_waiting_list = false;
};

/// Tell of the event, in reply to `check_restore`: the payment is new, and its blocks exist and are stopped.
struct restore_checked {
  restore_payment wish;                 // with its currency
  std::vector<priced_part> priced = {}; // its parts, if they name ticket types
};

/// Tell of the event, to the present owner of a restored reservation: answer the command with it.
struct report_reservation {
  reservation_id id;
};

struct reservation;

/// Tell of a session: a restored reservation moves here.
struct adopt_reservation {
  assign_reservation wish;
  std::shared_ptr<const reservation> booking;
  std::string from; // its last owner; empty: it comes back, because the new one could not take it
};

/// Tell of the event; see `booking_recount`.
struct recount_bookings {};

using session_message = large_variant<std::variant<
    pulse, hold_routed, groups_granted, open_visit, close_visit, request_hold, extend_hold, release_hold, part_held,
    part_refused, part_pinned, part_lapsed, pay_hold, cancel_reservation, charge_settled, retry_charge, refund_checked,
    payment_hint, abandon_payment, begin_external_checkout, book_external, release_external, refund_reservation,
    resolve_refund, note_provider_change, restore_payment, assign_reservation, deferred_payment, event_cancelled,
    restore_checked, report_reservation, adopt_reservation, count_member, member_counted, share_changed, share_excess,
    check_served, event_rescheduled, check_in_ticket, undo_check_in, send_tickets, set_offer_contact, exchange_items,
    book_at_box_office, areas_cancelled, join_waiting_list, try_offer, withdraw_offer, watch_buyer, prepare_erasure,
    release_session, adopt_session, rename_partners, deliver_message, relayed<pin_items>, relayed<check_pin>,
    relayed<release_pin>, relayed<replace_items>, relayed<replacement_settled>, relayed<forward_refund>,
    relayed<refund_forwarded>, record_payment, resolve_rebooking, save_selection, set_group_grant, check_join,
    claims_given, end_holds, loss_checked, book_selection, recount_bookings>>;

// ---- queries ---------------------------------------------------------------------------------------------------------

struct ask_hold {
  hold_id hold;

  static constexpr std::uint32_t wire_number = 26;

  static void fields(auto& m, auto& f) { f(1, m.hold); }
};

struct ask_reservation {
  reservation_id reservation;

  static constexpr std::uint32_t wire_number = 27;

  static void fields(auto& m, auto& f) { f(1, m.reservation); }
};

struct ask_reservations {
  static constexpr std::uint32_t wire_number = 28;

  static void fields(auto&, auto&) {}
};

/// After `idempotency_key_reused`: was it the same request, fingerprinted with another secret? `forms` has the request's
/// fingerprint by every secret there is, with its key. A query, so that none of them gets into the log.
struct ask_repeat {
  std::vector<idempotency> forms;

  static constexpr std::uint32_t wire_number = 34;

  static void fields(auto& m, auto& f) { f(1, m.forms); }
};

using session_query = large_variant<
    std::variant<ask_hold, ask_reservation, ask_reservations, ask_repeat, ask_tickets, ask_obstacles, ask_contact>>;

} // namespace sluice::domain
