// One admitted user's visit to one event: the holds, the reservations, and the saga that turns one into the other.
#pragma once

#include "domain/effects.hpp"
#include "domain/exchange/exchange_state.hpp"
#include "domain/feature_level.hpp"
#include "domain/idempotency/refusal_memory.hpp"
#include "domain/session/party_shares.hpp"
#include "domain/session/reservation.hpp"
#include "domain/waitlist/standing_watch.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::domain {

struct open_admission {
  ticket_number ticket;
  admission_id id;
  log_time expires{};
  visit_terms terms;
  bool booked = false;       // something was paid for: the visit ends as soon as nothing else is held or being paid for
  bool told_holding = false; // what the event knows
  // The rest since feature level 5.
  std::optional<std::uint32_t> told_served = std::nullopt; // likewise
  std::vector<user_seats> members = {}; // of the party, with what was charged to each elsewhere when the visit began

  static void fields(auto& m, auto& f) {
    f(1, m.ticket)(2, m.id)(3, m.expires)(4, m.terms)(5, m.booked)(6, m.told_holding)(7, m.told_served)(8, m.members);
  }

  friend bool operator==(const open_admission&, const open_admission&) = default;
};

/// Seats set aside for this user, not being paid for.
struct session_hold {
  std::vector<priced_part> parts;
  std::int64_t amount = 0;
  std::string currency;
  log_time deadline{};
  wall_time expires{};
  std::vector<std::string> extended_by; // request ids: each extends once, however late it is repeated
  std::uint32_t declined = 0;           // cards

  std::uint32_t count() const;

  static void fields(auto& m, auto& f) {
    f(2, m.parts)(3, m.amount)(4, m.currency)(5, m.deadline)(6, m.expires)(7, m.extended_by)(8, m.declined);
  }

  friend bool operator==(const session_hold&, const session_hold&) = default;
};

/// What an Idempotency-Key was answered with.
struct remembered {
  idempotency once;
  log_time at{};
  std::optional<hold_reply> hold;            // of request_hold
  std::optional<reservation_id> reservation; // of pay_hold
  reservation_state first_state{};           // what pay_hold answered then

  static void fields(auto& m, auto& f) {
    f(1, m.once)(2, m.at)(3, m.hold)(4, m.reservation).unless(reservation_state{}, 5, m.first_state);
  }

  friend bool operator==(const remembered&, const remembered&) = default;
};

struct session_state {
  std::optional<open_admission> admission;
  std::map<hold_id, session_hold> holds;
  std::map<reservation_id, reservation> reservations;
  std::map<std::string, remembered> keys;
  std::vector<hold_id> lapsed;          // the last few, so that their owner hears "lapsed", not "unknown"
  std::vector<hold_id> released;        // by their owner, the last few, so that a repeated release is answered alike
  party_shares shares = {};             // since feature level 5
  std::vector<std::string> groups = {}; // buyer groups, from the user's joins
  type_counts types_counted = {};       // this user's part of the event's counts
  buyer_contact offer_contact = {};
  std::map<hold_id, exchange_log> exchanges = {};
  std::map<hold_id, pending_cancellation> cancelled = {};
  std::map<hold_id, standing_offer> offers = {};
  /// `digest_of_items` when an offer was last refused. Only below `screening_level`.
  std::optional<std::uint64_t> passed_over_with = std::nullopt;
  refusal_memory refusals = {}; // since feature level 6
  standing_watch standing = {}; // likewise

  bool empty() const {
    return !admission && !passed_over_with && holds.empty() && reservations.empty() && keys.empty() && groups.empty() &&
           shares.empty() && offer_contact.email.empty() && refusals.empty() && !standing.is_watched();
  }

  static void fields(auto& m, auto& f) {
    f(1, m.admission)(2, m.holds)(3, m.reservations);
    f.values(4, m.keys, [](const remembered& r) -> const std::string& { return r.once.key; });
    f(5, m.lapsed)(6, m.released).unless(party_shares{}, 7, m.shares)(100, m.groups)(101, m.types_counted);
    f(120, m.exchanges)(121, m.cancelled)(122, m.offers)(123, m.passed_over_with);
    f.unless(buyer_contact{}, 160, m.offer_contact).unless(refusal_memory{}, 240, m.refusals);
    f.unless(standing_watch{}, 241, m.standing);
  }

  friend bool operator==(const session_state&, const session_state&) = default;
};

/// The session machine. Owned by one entity actor, hence unsynchronised. Deterministic.
/// A hold spans blocks: every part is asked for in one superstep, and if one refuses the others are released in the same
/// log entry. Likewise pins. So between entries a hold is whole or gone.
class session {
public:
  using message = session_message;
  using query = session_query;

  static constexpr std::size_t holds_max = 20;
  static constexpr std::size_t keys_max = 500;
  static constexpr std::size_t lapsed_max = 16;
  static constexpr std::size_t released_max = 2 * holds_max;
  static constexpr std::chrono::hours key_retention = idempotency_key_retention;
  static constexpr std::uint32_t declines_max = 5;       // cards on one hold
  static constexpr std::size_t reservations_max = 1'000; // bounds the shop's calls, which have no idempotency key
  static constexpr std::uint32_t generations_max = 3;    // new keys that are tried at once after a stored error
  /// For the link to the provider's page. The page's expiry is fixed when the payment begins, and leaves five minutes.
  static constexpr std::chrono::minutes link_wait{4};
  /// For the last read of a payment, and again for its page to be closed.
  static constexpr std::chrono::seconds closing_wait{15};
  /// Providers let an authorisation go that nobody captured for a week; what comes later than that is not waited for.
  static constexpr std::chrono::hours provider_horizon{7 * 24};

  session(event_number event, std::string user) : event_{event}, user_{std::move(user)} {}

  session(event_number event, std::string user, session_state state)
      : event_{event}, user_{std::move(user)}, state_{std::move(state)} {}

  void begin(const moment& at, effects& out);
  void apply(const moment& at, const session_message& m, effects& out);

  void finish(const moment& at, effects& out);

  reply ask(const entry_time& now, const session_query& q) const;
  std::optional<log_time> next_deadline(const entry_time& now) const;

  void publish_all(const entry_time&, effects&) {}

  const session_state& state() const { return state_; }

  /// True while a hold or pin waits for its blocks: never between entries.
  bool mid_entry() const { return !asking_.empty() || !pinning_.empty() || restoring_.has_value(); }

private:
  enum class hold_stage : std::uint8_t { direct, at_event, routed };

  /// A hold whose blocks have not all answered. Lives within one entry.
  struct asked_hold {
    hold_spec wish;
    idempotency once; // of `request_hold`
    std::optional<user_total> total;
    hold_stage stage = hold_stage::direct;
    hold_routed routed = {};
    std::size_t outstanding = 0;
    std::vector<priced_part> held = {};
    std::string currency = {}; // empty: that of the visit
    errc why{errc::ok};
    bool needs_route = false;
    std::uint32_t limit = 0; // of limit_per_user
    std::vector<std::pair<block_number, seat_index>> taken = {};
    std::optional<item_ref> sold_out = std::nullopt; // the first area with too few places
  };

  /// A pin whose blocks have not all answered. Lives within one entry.
  struct asked_pin {
    pay_hold request;     // the shop's has no key
    std::string order_id; // of `book_external`
    std::size_t outstanding = 0;
    errc why{errc::ok};
    std::vector<block_number> pinned;
  };

  /// A restored payment whose blocks have not all answered. Lives within one entry.
  struct asked_restore {
    restore_payment request;
    std::vector<priced_part> priced; // see restore_checked
    std::size_t outstanding = 0;
    std::vector<priced_part> held;
    refusal refused{}; // `errc::ok` while no block has
  };

  using payment_wish = decltype(deferred_payment::wish);

  void on(const moment&, const pulse&, effects&) {} // begin does what is due

  void on(const moment& at, const open_visit& t, effects& out);
  void on(const moment& at, const close_visit& t, effects& out);
  void on(const moment& at, const request_hold& c, effects& out);
  void on(const moment& at, const part_held& t, effects& out);
  void on(const moment& at, const part_refused& t, effects& out);
  void on(const moment& at, const part_lapsed& t, effects& out);
  void on(const moment& at, const extend_hold& c, effects& out);
  void on(const moment& at, const release_hold& c, effects& out);
  void on(const moment& at, const pay_hold& c, effects& out);
  void on(const moment& at, const part_pinned& t, effects& out);
  void on(const moment& at, const charge_settled& c, effects& out);
  void on(const moment& at, const cancel_reservation& c, effects& out);
  void on(const moment& at, const cancel_deadline_is& t, effects& out);
  void on(const moment& at, const retry_charge& c, effects& out);
  void on(const moment& at, const deferred_payment& t, effects& out);
  void on(const moment& at, const payment_hint& c, effects& out);
  void on(const moment& at, const abandon_payment& c, effects& out);
  void on(const moment& at, const begin_external_checkout& c, effects& out);
  void on(const moment& at, const book_external& c, effects& out);
  void on(const moment& at, const release_external& c, effects& out);
  void on(const moment& at, const refund_reservation& c, effects& out);
  void on(const moment& at, const resolve_refund& c, effects& out);
  void on(const moment& at, const note_provider_change& c, effects& out);
  void on(const moment& at, const event_cancelled& t, effects& out);
  void on(const moment& at, const restore_payment& c, effects& out);
  void on(const moment& at, const restore_checked& t, effects& out);
  void on(const moment& at, const report_reservation& t, effects& out);
  void on(const moment& at, const assign_reservation& c, effects& out);
  void on(const moment& at, const adopt_reservation& t, effects& out);
  void on(const moment& at, const count_member& t, effects& out);
  void on(const moment& at, const member_counted& t, effects& out);
  void on(const moment& at, const share_changed& t, effects& out);
  void on(const moment& at, const share_excess& t, effects& out);
  void on(const moment& at, const check_served& t, effects& out);
  void on(const moment& at, const event_rescheduled& t, effects& out);

  // holds (session_hold.cpp)
  std::optional<refusal> why_not_hold(const moment& at, const request_hold& c) const;
  void settle_hold(const moment& at, std::map<hold_id, asked_hold>::iterator asked, effects& out);
  /// Once all of its blocks have answered.
  std::variant<session_hold, refusal> outcome_of(const moment& at, asked_hold& a) const;
  void answer_hold(const moment& at, const asked_hold& a, std::variant<session_hold, refusal> outcome, effects& out);
  void keep_new_hold(const hold_id& id, session_hold h);
  void drop_hold(const hold_id& id, effects& out);
  void lapse_due(const moment& at, effects& out);
  void remember_lapsed(const hold_id& id);
  void remember_released(const hold_id& id);
  hold_reply describe(const hold_id& id, const session_hold& h, const entry_time& now) const;
  refusal unknown_hold(const hold_id& id) const;

  // holds through the event (rules/session_route.cpp)
  /// Begins an exchange, an offer or a box office booking, which is settled later in the entry. Needs no visit.
  void begin_hold(const moment& at, hold_spec wish, effects& out);
  void ask_event(asked_hold& asked, effects& out);
  void on(const moment& at, const hold_routed& t, effects& out);
  void on(const moment& at, const groups_granted& t, effects& out);
  void note_held(const hold_spec& wish, const session_hold& h, effects& out) const;
  /// Tells the event how this user's tickets of each type differ from what it has counted.
  void tell_types(effects& out);

  // limits (session_limit.cpp)
  static bool counts_against_limit(const reservation& r);
  /// Calls `take(hold, seats)` for everything that is asked for, held, being paid for or booked.
  template <class Visitor>
  void each_taken(Visitor&& take) const;
  std::uint64_t seats_taken() const;
  std::uint64_t seats_taken_with(const hold_spec& wish) const;
  std::map<hold_id, std::uint64_t> seats_by_hold() const;
  /// What counts against this user's limit, without one leader's part. Needs `settle_shares` first, as does the next one.
  std::uint64_t seats_charged(std::string_view except_by = {}) const;
  /// The same for everybody in the visit, the leader first.
  std::vector<std::uint64_t> seats_of_party() const;
  /// Shares out a hold that is about to be asked for. Returns what the blocks compare with the limit.
  user_total charge_hold(const hold_spec& wish);
  /// The same for a hold that is charged to this user alone.
  user_total total_alone(const hold_spec& wish);
  void add_share(const hold_id& hold, const std::string& user, std::uint64_t seats);
  /// Lowers the shares of holds that were refused, released or returned.
  void settle_shares();
  void expect_members(const std::vector<std::string>& members);
  void tell_shares(effects& out);
  void tell_demand(const moment& at, effects& out);

  // payment (session_payment.cpp)
  /// True: another command is pinning the hold, and this one runs when that is done.
  bool put_off(const hold_id& hold, const payment_wish& wish, effects& out);
  void execute(const moment& at, const pay_hold& c, effects& out);
  void pin(pay_hold request, std::string order_id, effects& out);
  void remember_payment(const moment& at, const idempotency& once, const reservation_id& id);
  std::optional<refusal> why_not_pay(const moment& at, const pay_hold& c) const;
  void settle_pin(const moment& at, std::map<hold_id, asked_pin>::iterator asked, effects& out);
  void on_authorised(const moment& at, const reservation_id& id, reservation& r, const charge_settled& c, effects& out);
  void on_captured(const moment& at, const reservation_id& id, reservation& r, const charge_settled& c, effects& out);
  void on_voided(const moment& at, const reservation_id& id, reservation& r, const charge_settled& c, effects& out);
  void void_again(const moment& at, const reservation_id& id, reservation& r, effects& out);
  /// After a stored error, repeats the step under a new idempotency key. False: too many were tried in a row.
  bool renew_key(const moment& at, const reservation_id& id, reservation& r, effects& out);
  /// Reports what is wrong with a payment that will not be captured.
  void note_rejected(const reservation_id& id, const reservation& r, std::string detail, effects& out) const;
  void ask_provider(const moment& at, const reservation_id& id, reservation& r, charge_step step, effects& out);
  void close_charge(const reservation_id& id, reservation& r, effects& out);
  /// The first or the last charge of a payment or refund.
  void count_charge(std::int32_t by, effects& out, std::int32_t rests = 0) const;
  void count(const charges_changed& change, effects& out) const;
  void retry_later(const moment& at, const reservation_id& id, reservation& r, effects& out);
  /// Those who look at a payment under way read since when the provider is silent.
  void note_silence(const moment& at, const reservation_id& id, reservation& r, bool is_silent, effects& out);
  void confirm(const moment& at, const reservation_id& id, reservation& r, effects& out);
  void fail(const moment& at, const reservation_id& id, reservation& r, std::string reason, effects& out);
  /// The failed payment's seats stay the customer's until the hold's own end. False: there is no such time left.
  bool keep_hold(const moment& at, reservation& r, effects& out);
  bool can_keep_hold(const moment& at, const reservation& r) const;
  milliseconds payment_window() const;
  static void count_decline(reservation& r);
  /// Undoes whatever the provider has, or will have, of the payment.
  void give_up(const moment& at, const reservation_id& id, reservation& r, effects& out);
  /// The provider has nothing of a payment that was given up: that may change.
  void rest(const moment& at, const reservation_id& id, reservation& r, effects& out);
  void confirm_parts(const reservation& r, effects& out);
  /// `kept`: what the reservation still has afterwards.
  void return_parts(const reservation& r, const std::vector<priced_part>& returned,
                    const std::vector<priced_part>& kept, effects& out);
  void release_parts(const reservation& r, effects& out);
  void move_to(const moment& at, const reservation_id& id, reservation& r, reservation_state state, effects& out);
  /// Unless the event lets people stay: the slot of who has booked is free as soon as nothing else is open.
  void end_visit_if_done(const moment& at, effects& out);
  reservation_reply describe(const reservation_id& id, const reservation& r) const;
  void announce(const reservation_id& id, const reservation& r, effects& out) const;
  /// Null: the session does not have it, and the command is refused.
  reservation* find_or_refuse(const reservation_id& id, effects& out);

  // the buyer at the provider's or the shop's checkout (session_checkout.cpp)
  /// The PAYING reservation of this hold whose checkout can still succeed; null: none.
  const reservation_id* open_checkout_of(const hold_id& hold) const;
  void begin_checkout(const moment& at, const reservation_id& id, reservation& r, checkout_terms terms, effects& out);
  void start_buyer_time(const moment& at, reservation& r) const;
  void credit_link_wait(const moment& at, reservation& r) const;
  void on_opened(const moment& at, const reservation_id& id, reservation& r, const charge_settled& c, effects& out);
  void on_checked(const moment& at, const reservation_id& id, reservation& r, const charge_settled& c, effects& out);
  /// Does what is due.
  void advance_checkout(const moment& at, const reservation_id& id, reservation& r, effects& out);
  void check_payment(const moment& at, const reservation_id& id, reservation& r, effects& out);
  void capture_checkout(const moment& at, const reservation_id& id, reservation& r, effects& out);
  void end_checkout(const moment& at, const reservation_id& id, reservation& r, std::string reason, effects& out);
  /// Fails a checkout that was closing. The hold returns only if the page is closed.
  void finish_closing(const moment& at, const reservation_id& id, reservation& r, bool is_closed, effects& out);

  // external checkout (session_external.cpp)
  void execute(const moment& at, const begin_external_checkout& c, effects& out);
  void execute(const moment& at, const book_external& c, effects& out);
  void execute(const moment& at, const release_external& c, effects& out);
  /// The hold's reservation that has not failed; null: none.
  const reservation_id* reservation_of(const hold_id& hold) const;
  std::optional<refusal> why_not_pin_for_shop(const hold_id& hold, const reservation_id& id) const;

  // cancellations and refunds (session_refund.cpp)
  void on(const moment& at, const return_deadline_is& t, effects& out);
  /// `told`: the event's reply about a buyer's return; null: it was not asked.
  void execute(const moment& at, const refund_reservation& c, const return_deadline_is* told, effects& out);
  /// Returns the seats of a confirmed reservation and refunds what is left.
  void cancel(const moment& at, const reservation_id& id, reservation& r, refund_record refund, effects& out);
  /// Returns `parts.returned`, and records and sends the refund. It cancels the reservation if no seat is kept.
  void make_refund(const moment& at, const reservation_id& id, reservation& r, refund_record refund,
                   divided_parts parts, effects& out);
  /// Appends a record. `is_new`: its seats and amount leave the sale's totals.
  void add_refund(const moment& at, const reservation_id& id, reservation& r, refund_record refund, bool is_new,
                  effects& out);
  void move_refund(const reservation_id& id, reservation& r, std::uint32_t number, refund_state state, effects& out,
                   const resolve_refund* resolution = nullptr);
  refund_moved fact_of(const reservation_id& id, const reservation& r, std::uint32_t number) const;
  /// Sends the next refund if none is being sent, and publishes the reservation in the state that its refunds give it.
  void advance_refunds(const moment& at, const reservation_id& id, reservation& r, effects& out);
  void on_refunded(const moment& at, const reservation_id& id, reservation& r, const charge_settled& c, effects& out);
  void accept_refund(const moment& at, const reservation_id& id, reservation& r, std::uint32_t number,
                     const charge_settled& c, effects& out);

  // exchanges and cancelled areas (exchange/session_exchange.cpp)
  void on(const moment& at, const exchange_items& c, effects& out);
  void on(const moment& at, const areas_cancelled& t, effects& out);
  /// The answer that the command's key already has, or why it cannot be used; empty: the key is new.
  std::optional<reply> exchanged_before(const moment& at, const exchange_items& c) const;
  reply describe_exchanged(const moment& at, const exchange_items& c) const;
  /// Takes `give` out of the command's hold or reservation, if that can be changed.
  std::variant<divided_parts, refusal> divide_for_exchange(const exchange_items& c,
                                                           const std::vector<wanted_part>& give) const;
  void settle_exchange(const moment& at, const hold_spec& wish, std::variant<session_hold, refusal> outcome,
                       effects& out);
  /// Replaces `wish.gives` by `taken`, which the blocks hold under `wish.hold`; or releases that, and says why.
  std::optional<refusal> complete_exchange(const moment& at, const exchange_items& c, const hold_spec& wish,
                                           const std::vector<priced_part>& taken, effects& out);
  /// Tells `change` to each block in which `before` and `after` differ.
  void replace_parts(replace_part change, const std::vector<priced_part>& before, const std::vector<priced_part>& after,
                     effects& out) const;
  void change_hold(items_exchanged change, const std::optional<hold_id>& from, effects& out);
  void change_booking(const moment& at, items_exchanged change, const hold_id& from, effects& out);
  void forget_exchanges();
  void drop_cancelled_areas(const moment& at, effects& out);
  void drop_from_hold(const moment& at, const hold_id& hold, const cancelled_area& area, effects& out);
  void drop_from_booking(const moment& at, const reservation_id& id, const cancelled_area& area, effects& out);

  // the box office (box_office/session_box_office.cpp)
  void on(const moment& at, const book_at_box_office& c, effects& out);
  void settle_booking(const moment& at, const hold_spec& wish, std::variant<session_hold, refusal> outcome,
                      effects& out);

  // waiting lists (waitlist/session_offers.cpp)
  void on(const moment& at, const join_waiting_list& c, effects& out);
  void on(const moment& at, const try_offer& t, effects& out);
  void on(const moment& at, const withdraw_offer& t, effects& out);
  void settle_offer(const moment& at, const hold_spec& wish, std::variant<session_hold, refusal> outcome, effects& out);
  void refuse_offer(const moment& at, entry_number entry, errc why, effects& out);
  /// Of all that decides whether the rules allow the user more.
  std::uint64_t digest_of_items() const;
  void report_passed_over(effects& out);
  void on(const moment& at, const watch_buyer& t, effects& out);
  /// Tells the event the user's standing if that has changed.
  void report_standing(effects& out);
  /// Tells the event of offers that have ended, in whichever way.
  void report_offers(const moment& at, effects& out);

  // what changed at the provider (session_provider_change.cpp)
  /// False: the refund is none of the reservation's records.
  bool update_refund(const reservation_id& id, reservation& r, const refund_report& found, effects& out);
  void add_provider_refunds(const moment& at, const reservation_id& id, reservation& r,
                            const std::vector<refund_report>& unknown, effects& out);

  // after a restore (session_restore.cpp)
  void settle_restore(const moment& at, effects& out);
  reservation& add_restored(const moment& at, const restore_payment& c, effects& out);

  // tickets and contact addresses (tickets/session_tickets.cpp)
  void on(const moment& at, const check_in_ticket& c, effects& out);
  void on(const moment& at, const undo_check_in& c, effects& out);
  void on(const moment& at, const send_tickets& c, effects& out);
  void on(const moment& at, const set_offer_contact& c, effects& out);
  void note_contact(const reservation_id& id, const reservation& r, effects& out) const;
  reply answer_tickets(const ask_tickets& q) const;
  reply answer_contact(const ask_contact& q) const;

  // erasure (privacy/session_erasure.cpp)
  void on(const moment& at, const prepare_erasure& t, effects& out);
  void on(const moment& at, const release_session& t, effects& out);
  void on(const moment& at, const adopt_session& t, effects& out);
  void on(const moment& at, const rename_partners& t, effects& out);

  // repeats
  /// True for the very command whose first copy is still waiting for its blocks: that one's answer goes to the same asker.
  bool is_under_way(const request_hold& c) const;
  bool is_under_way(const pay_hold& c) const;
  /// The answer a key already has, or why it cannot be used; empty: the key is new.
  std::optional<reply> answered_before(const moment& at, const idempotency& once);
  reply answer_again(const remembered& r) const;
  reply answer_repeat(const ask_repeat& q) const;
  void forget_old_keys(log_time now);
  /// Executes a command that has an idempotency key, unless that key was refused.
  template <class Command>
  void on_keyed(const moment& at, const Command& c, effects& out);
  void remember_refusal(const moment& at, std::optional<idempotency> key, const refusal& why);
  /// Answers a keyed command in a later superstep than its own.
  void refuse_for_good(const moment& at, std::optional<idempotency> key, refusal why, effects& out);

  bool is_admitted(const moment& at, const admission_id& id) const;
  stock_at block_of(const priced_part& part) const;

  event_number event_;
  std::string user_;
  session_state state_;
  std::map<hold_id, asked_hold> asking_;
  std::map<hold_id, asked_pin> pinning_;
  std::optional<asked_restore> restoring_;
  std::map<hold_id, exchange_items> exchanging_; // these three are about some of `asking_`
  std::map<hold_id, try_offer> offering_;
  std::map<hold_id, book_at_box_office> booking_;
  std::set<std::string> shares_changed_; // whose sessions have yet to hear; empty after `finish`
  // Bounds, not state: they spare a look at every hold and key before every message.
  log_time no_lapse_before_ = log_time::min();
  log_time no_key_ends_before_ = log_time::min();
};

} // namespace sluice::domain
