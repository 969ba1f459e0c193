// One admitted user's visit to one event: the holds, the reservations, and the saga that turns one into the other.
#pragma once

#include "domain/effects.hpp"

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace sluice::domain {

struct open_admission {
  ticket_number ticket;
  admission_id id;
  log_time expires{};
  visit_terms terms;
  bool booked = false;       // something was paid for: the visit ends as soon as nothing else is held or being paid for
  bool told_holding = false; // what the event knows

  static void fields(auto& m, auto& f) {
    f(1, m.ticket)(2, m.id)(3, m.expires)(4, m.terms)(5, m.booked)(6, m.told_holding);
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

/// What a hold was when its payment began, and is again if that fails.
struct kept_hold {
  log_time deadline{};
  wall_time expires{};
  std::vector<std::string> extended_by;
  std::uint32_t declined = 0;

  static void fields(auto& m, auto& f) { f.present(17, m.deadline)(18, m.expires)(19, m.extended_by)(20, m.declined); }

  friend bool operator==(const kept_hold&, const kept_hold&) = default;
};

/// A payment's progress. `step` is what is awaited from the provider.
struct payment {
  std::optional<charge_step> step;
  std::uint32_t attempt = 0;
  log_time give_up{};               // of authorise: compensate then; of capture and refund: STUCK from then on
  std::optional<log_time> retry_at; // the provider's answer was unknown: ask again then
  payment_method method{};
  std::string card;
  std::optional<kept_hold> hold;         // none: the seats return when the payment fails
  std::optional<log_time> given_up;      // from then on whatever the provider has of it is undone
  bool resting = false;                  // it has nothing, and is asked now and then whether something came
  std::optional<wall_time> silent_since; // it does not answer

  static void fields(auto& m, auto& f) {
    f(11, m.step)(12, m.attempt)(13, m.give_up)(14, m.retry_at)(15, m.method)(16, m.card).group(17, m.hold);
    f(21, m.given_up)(22, m.resting)(23, m.silent_since);
  }

  friend bool operator==(const payment&, const payment&) = default;
};

struct reservation {
  hold_id hold;
  log_index fence = 0; // of the pin
  reservation_state state{};
  std::string reason;
  std::vector<priced_part> parts;
  std::int64_t amount = 0;
  std::string currency;
  wall_time created{};
  wall_time changed{};
  payment pay;

  std::uint32_t count() const;

  static void fields(auto& m, auto& f) {
    f(2, m.hold)(3, m.fence)(4, m.state)(5, m.reason)(6, m.parts)(7, m.amount)(8, m.currency)(9, m.created);
    f(10, m.changed);
    payment::fields(m.pay, f);
  }

  friend bool operator==(const reservation&, const reservation&) = default;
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
  std::deque<hold_id> lapsed;   // the last few, so that their owner hears "lapsed", not "unknown"
  std::deque<hold_id> released; // by their owner, the last few, so that a repeated release is answered alike

  bool empty() const { return !admission && holds.empty() && reservations.empty() && keys.empty(); }

  static void fields(auto& m, auto& f) {
    f(1, m.admission)(2, m.holds)(3, m.reservations);
    f.values(4, m.keys, [](const remembered& r) -> const std::string& { return r.once.key; });
    f(5, m.lapsed)(6, m.released);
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
  static constexpr std::chrono::hours key_retention{24};
  static constexpr std::uint32_t declines_max = 5; // cards on one hold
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
  bool mid_entry() const { return !asking_.empty() || !pinning_.empty(); }

private:
  /// A hold whose blocks have not all answered. Lives within one entry.
  struct asked_hold {
    request_hold request;
    std::size_t outstanding = 0;
    std::vector<priced_part> held;
    std::string currency; // empty: that of the visit
    errc why{errc::ok};
    std::uint32_t limit = 0; // of limit_per_user
    std::vector<std::pair<block_number, seat_index>> taken;
    log_time deadline{};
    wall_time expires{};
  };

  /// A pin whose blocks have not all answered. Lives within one entry.
  struct asked_pin {
    pay_hold request;
    std::size_t outstanding = 0;
    errc why{errc::ok};
    std::vector<block_number> pinned;
  };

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

  // holds (session_hold.cpp)
  std::optional<refusal> why_not_hold(const moment& at, const request_hold& c) const;
  void settle_hold(const moment& at, std::map<hold_id, asked_hold>::iterator asked, effects& out);
  void drop_hold(const hold_id& id, effects& out);
  void lapse_due(log_time now, effects& out);
  void remember_lapsed(const hold_id& id);
  void remember_released(const hold_id& id);
  hold_reply describe(const hold_id& id, const session_hold& h, const entry_time& now) const;
  refusal unknown_hold(const hold_id& id) const;
  std::uint64_t seats_taken() const;

  // payment (session_payment.cpp)
  std::optional<refusal> why_not_pay(const moment& at, const pay_hold& c) const;
  void settle_pin(const moment& at, std::map<hold_id, asked_pin>::iterator asked, effects& out);
  void on_authorised(const moment& at, const reservation_id& id, reservation& r, const charge_settled& c, effects& out);
  void on_captured(const moment& at, const reservation_id& id, reservation& r, const charge_settled& c, effects& out);
  void on_voided(const moment& at, const reservation_id& id, reservation& r, const charge_settled& c, effects& out);
  void void_again(const moment& at, const reservation_id& id, reservation& r, effects& out);
  void on_refunded(const moment& at, const reservation_id& id, reservation& r, const charge_settled& c, effects& out);
  void ask_provider(const moment& at, const reservation_id& id, reservation& r, charge_step step, effects& out);
  void close_charge(const reservation_id& id, reservation& r, effects& out);
  /// The first or the last charge of a payment or refund.
  void count_charge(std::int32_t by, effects& out, std::int32_t rests = 0) const;
  void retry_later(const moment& at, const reservation_id& id, reservation& r, effects& out);
  /// Those who look at a payment under way read since when the provider is silent.
  void note_silence(const moment& at, const reservation_id& id, reservation& r, bool is_silent, effects& out);
  void confirm(const moment& at, const reservation_id& id, reservation& r, effects& out);
  void fail(const moment& at, const reservation_id& id, reservation& r, std::string reason, effects& out);
  /// Returns the seats of a confirmed reservation and starts its refund.
  void cancel(const moment& at, const reservation_id& id, reservation& r, effects& out);
  /// The failed payment's seats stay the customer's until the hold's own end. False: there is no such time left.
  bool keep_hold(const moment& at, reservation& r, effects& out);
  static void count_decline(reservation& r);
  /// Undoes whatever the provider has, or will have, of the payment.
  void give_up(const moment& at, const reservation_id& id, reservation& r, effects& out);
  /// The provider has nothing of a payment that was given up: that may change.
  void rest(const moment& at, const reservation_id& id, reservation& r, effects& out);
  void confirm_parts(const reservation& r, effects& out);
  void return_parts(const reservation& r, effects& out);
  void release_parts(const reservation& r, effects& out);
  void move_to(const moment& at, const reservation_id& id, reservation& r, reservation_state state, effects& out);
  /// Unless the event lets people stay: the slot of who has booked is free as soon as nothing else is open.
  void end_visit_if_done(effects& out);
  reservation_reply describe(const reservation_id& id, const reservation& r) const;

  // repeats
  /// True for the very command whose first copy is still waiting for its blocks: that one's answer goes to the same asker.
  bool is_under_way(const request_hold& c) const;
  bool is_under_way(const pay_hold& c) const;
  /// The answer a key already has, or why it cannot be used; empty: the key is new.
  std::optional<reply> answered_before(const moment& at, const idempotency& once);
  reply answer_again(const remembered& r) const;
  reply answer_repeat(const ask_repeat& q) const;
  void forget_old_keys(log_time now);

  bool is_admitted(const moment& at, const admission_id& id) const;
  stock_at block_of(const priced_part& part) const;

  event_number event_;
  std::string user_;
  session_state state_;
  std::map<hold_id, asked_hold> asking_;
  std::map<hold_id, asked_pin> pinning_;
  // Bounds, not state: they spare a look at every hold and key before every message.
  log_time no_lapse_before_ = log_time::min();
  log_time no_key_ends_before_ = log_time::min();
};

} // namespace sluice::domain
