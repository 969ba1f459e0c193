// The vocabulary of payments, shared by the state machines, the payment dispatcher and the providers' adapters. Numbers are in
// logs and checkpoints: never reuse one.
#pragma once

#include "base/core/ids.hpp"
#include "base/core/text/letters.hpp"
#include "base/core/time/time.hpp"
#include "domain/model/feature_level.hpp"
#include "domain/model/payment/dispute_failures.hpp"
#include "domain/model/stock/parts.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::domain {

/// The value of an event's `payment` for a shop that takes the money itself. No account can have this name.
constexpr std::string_view external_payment = "external";

enum class payment_method : std::uint8_t {
  free = 0,
  card = 1,       // Sluice passes a card token to the provider
  redirect = 2,   // the buyer pays on the provider's page
  external = 3,   // the buyer pays the shop
  box_office = 4, // an operator booked it; see `tender`
};

constexpr bool is_known(payment_method m) {
  return m <= payment_method::box_office;
}

/// No provider of Sluice has the payment, so refunds are only recorded.
constexpr bool is_paid_outside(payment_method m) {
  return m == payment_method::external || m == payment_method::box_office;
}

enum class charge_step : std::uint8_t {
  authorise = 1,
  capture = 2,
  cancel = 3, // undo whatever the provider has: expire the checkout, void the authorisation, or refund a late capture
  refund = 4,
  open = 5,  // create the provider's checkout page
  check = 6, // read the payment; `done` whenever the provider reports a state
};

constexpr bool is_known(charge_step s) {
  return s >= charge_step::authorise && s <= charge_step::check;
}

enum class charge_outcome : std::uint8_t {
  done = 1,    // took effect, durably at the provider
  refused = 2, // did not take effect and never will
  unknown = 3, // the dispatcher stopped asking: it may or may not have taken effect
};

constexpr bool is_known(charge_outcome o) {
  return o >= charge_outcome::done && o <= charge_outcome::unknown;
}

/// A payment's state, as the provider reports it. One that is refunded in part is still `captured`.
enum class payment_state : std::uint8_t {
  none,
  authorised,
  declined,
  captured,
  voided,
  refunded,
  open,    // the buyer can pay on the provider's page
  expired, // that page is closed, and nobody paid
};

constexpr bool is_known(payment_state s) {
  return s <= payment_state::expired;
}

/// Why a call did not do what it should, where that is not the bank's decision.
enum class call_fault : std::uint8_t {
  none = 0,
  busy = 1,         // the provider's rate limit, or Sluice's own budget: nothing was done
  key_refused = 2,  // the provider does not accept the account's credential: nothing was done
  invalid = 3,      // the provider rejects the request itself, or the account is not configured: nothing was done
  stored_error = 4, // a server error that the provider replays for this idempotency key
};

constexpr bool is_known(call_fault f) {
  return f <= call_fault::stored_error;
}

enum class account_mode : std::uint8_t { unknown = 0, test = 1, live = 2 };

constexpr bool is_known(account_mode m) {
  return m <= account_mode::live;
}

/// The account that a payment was made on. Its secrets are in the nodes' configuration, never in the log.
struct payment_account {
  std::string name; // empty: the default account
  account_mode mode{};

  static void fields(auto& m, auto& f) { f(1, m.name)(2, m.mode); }

  friend bool operator==(const payment_account&, const payment_account&) = default;
};

/// The provider's own ids of a payment; each is empty until it is known.
struct provider_ref {
  std::string checkout; // Stripe's Checkout Session
  std::string payment;  // Stripe's PaymentIntent; Toss's paymentKey

  static void fields(auto& m, auto& f) { f(1, m.checkout)(2, m.payment); }

  friend bool operator==(const provider_ref&, const provider_ref&) = default;
};

/// The parameters of the provider's checkout page. They are logged, so that a new leader repeats the call exactly.
struct checkout_terms {
  std::string return_url; // Sluice's return route for this reservation, without a query; adapters append `?result=…`
  std::string continue_url; // where that route sends the buyer
  std::string title;        // of the order, as the provider shows it
  std::string language;     // a tag, such as "ko"; empty: the provider chooses
  milliseconds window{};    // the buyer's time to pay: the event's `checkoutSeconds`
  bool states_tax = false;  // the event file names its tax, so a rate of 0 means tax-free; since feature level 7

  static void fields(auto& m, auto& f) {
    f(1, m.return_url)(2, m.continue_url)(3, m.title)(4, m.language)(5, m.window)(6, m.states_tax);
  }

  friend bool operator==(const checkout_terms&, const checkout_terms&) = default;
};

enum class refund_state : std::uint8_t {
  pending = 1,    // not yet sent, or accepted by the provider and not yet paid out
  succeeded = 2,  // can still fail weeks later
  failed = 3,     // money is owed
  uncertain = 4,  // it may have been paid, and sending it again could pay twice: an operator must check
  resolved = 5,   // failed or uncertain, and an operator has settled it in another way
  payout_due = 6, // of a box office booking, until an operator records the payout; since feature level 6
};

constexpr bool is_known(refund_state s) {
  return s >= refund_state::pending && s <= refund_state::payout_due;
}

enum class refund_source : std::uint8_t {
  buyer = 1,
  admin = 2,    // an operator
  event = 3,    // the event was cancelled
  provider = 4, // made in the provider's dashboard; only recorded
  shop = 5,     // external checkout: the shop returns the money; only recorded
};

constexpr bool is_known(refund_source s) {
  return s >= refund_source::buyer && s <= refund_source::shop;
}

/// Of all disputes of one payment together.
enum class dispute_state : std::uint8_t {
  none = 0,
  open = 1, // also an appeal
  won = 2,
  lost = 3,
  inquiry = 4, // the bank asks questions and has taken no money, so the payment can be refunded
};

constexpr bool is_known(dispute_state s) {
  return s <= dispute_state::inquiry;
}

constexpr bool is_decided(dispute_state s) {
  return s == dispute_state::won || s == dispute_state::lost;
}

/// The bank has taken the money back, or may do so: a refund would pay the buyer twice.
constexpr bool forbids_refunds(dispute_state s) {
  return s == dispute_state::open || s == dispute_state::lost;
}

/// An operator has handed over a refund that was OWED, or received a payment.
struct payout_record {
  wall_time at{};
  std::string by;
  std::uint64_t request = 0; // tells a repeat from a colleague's command
  std::uint32_t repeats = 0; // of a forwarded refund: how often staff have asked again

  static void fields(auto& m, auto& f) { f(1, m.at)(2, m.by).fixed(3, m.request)(4, m.repeats); }

  friend bool operator==(const payout_record&, const payout_record&) = default;
};

/// The `failure` of a refund that is not sent, because a refund that was made at the provider may be the same money.
constexpr std::string_view maybe_refunded_failure = "REFUNDED_AT_PROVIDER";

struct refund_record {
  std::uint32_t number = 0; // within its reservation, from 1; part of the provider's idempotency key
  std::int64_t amount = 0;
  std::vector<priced_part> parts; // that went back on sale with it
  refund_state state = refund_state::pending;
  refund_source source = refund_source::admin;
  std::string reason;      // why it was made
  std::string by;          // name of the admin key
  std::string failure;     // the provider's code
  std::string provider_id; // of the refund
  wall_time created{};
  std::uint32_t replaced_by = 0; // of a resolved one: the refund that pays its amount instead, and counts in its place
  std::string key = {};          // of the `refund_reservation` that made it; not in the feed
  /// Part of its id, because a restored cluster uses numbers again: when it was made, or when the event or area was cancelled.
  /// Zero below feature level 6.
  wall_time stamp{};
  wall_time replacement_stamp{};           // of `replaced_by`
  std::vector<amount_share> given_up = {}; // of an exchange or a move of items with tax or a fee: what it refunds
  std::optional<payout_record> payout = std::nullopt;       // if it was OWED before
  std::optional<reservation_id> rebooked_to = std::nullopt; // the booking that has replaced `parts`
  // The rest since feature level 7. These three are part of the items' value beside `amount`. Each is negative in a record that
  // turns such money into a refund after all.
  std::int64_t moved = 0;          // pays for `rebooked_to`
  std::int64_t credited = 0;       // had not been paid, and is no longer due
  std::int64_t withheld = 0;       // a lost dispute has returned it already
  wall_time paid_at{};             // when it first succeeded; zero: it has not, or below that level
  bool is_paid_by_hand = false;    // it had failed, and an operator says that the buyer has got it
  bool is_forwarded = false;       // of moved value: the booking that this came from refunds it, or is being asked to
  std::string forwarded_from = {}; // the id of such a refund
  // The rest since feature level 8; see unassigned_money.hpp.
  bool needs_purpose = false;    // it was made at the provider, and other records say what for
  std::int64_t unassigned = 0;   // the part of its amount for which none does yet
  std::int64_t assigned = 0;     // what such refunds have paid, beside `amount`, of what this record is for
  std::uint32_t split_from = 0;  // it is the rest of the refund with this number
  bool is_dependant = false;     // its items required one that the buyer has lost
  bool keeps_dependants = false; // by an override, the buyer keeps what required its items

  /// How much it lowers the booking's revenue.
  std::int64_t deducted() const { return amount + moved + credited; }

  /// The provider has not paid it, or may not have.
  bool is_owed() const { return state == refund_state::failed || state == refund_state::uncertain; }

  /// The buyer waits for an operator to act.
  bool is_unpaid() const { return is_owed() || state == refund_state::payout_due; }

  /// It is sent as soon as staff have assigned the money that was refunded at the provider.
  bool is_waiting() const { return state == refund_state::failed && failure == maybe_refunded_failure; }

  /// A lost dispute has returned its amount, and no other refund counts in its place.
  bool is_paid_by_dispute() const {
    return state == refund_state::resolved && is_settled_by_dispute(failure) && replaced_by == 0;
  }

  /// Unassigned money may have paid it.
  bool is_assignable() const {
    bool is_with_staff = replaced_by == 0 && (is_owed() || (state == refund_state::resolved && is_paid_by_hand));
    return (is_with_staff || is_paid_by_dispute()) && unassigned == 0;
  }

  /// The provider has it, will get it, or may have it.
  bool may_be_at_provider() const {
    bool is_settled_elsewhere = state == refund_state::resolved && (is_paid_by_hand || failure == dispute_lost_failure);
    return replaced_by == 0 && state != refund_state::failed && !is_settled_elsewhere;
  }

  /// The original booking has taken it over, so its amount counts there.
  bool is_taken_over() const { return is_forwarded && state == refund_state::succeeded; }

  static void fields(auto& m, auto& f) {
    f(1, m.number)(2, m.amount)(3, m.parts)(4, m.state)(5, m.source)(6, m.reason)(7, m.by)(8, m.failure);
    f(9, m.provider_id)(10, m.created)(11, m.replaced_by)(12, m.key)(13, m.stamp)(14, m.replacement_stamp);
    f(15, m.given_up)(16, m.payout)(17, m.rebooked_to);
    f(18, m.moved)(19, m.credited)(20, m.withheld)(21, m.paid_at)(22, m.is_paid_by_hand)(23, m.is_forwarded);
    f(24, m.forwarded_from)(25, m.needs_purpose)(26, m.unassigned)(27, m.assigned)(28, m.split_from);
    f(29, m.is_dependant)(30, m.keeps_dependants);
  }

  friend bool operator==(const refund_record&, const refund_record&) = default;
};

/// A refund as the provider reports it.
struct refund_report {
  std::string provider_id;
  std::uint32_t number = 0; // of Sluice's record, from the refund's metadata; 0: Sluice did not make it
  std::int64_t amount = 0;
  refund_state state = refund_state::pending; // pending, succeeded or failed
  std::string failure = {};

  static void fields(auto& m, auto& f) { f(1, m.provider_id)(2, m.number)(3, m.amount)(4, m.state)(5, m.failure); }

  friend bool operator==(const refund_report&, const refund_report&) = default;
};

/// What the provider says of a payment beside its state. What it does not say stays empty. Amounts are in Sluice's minor
/// units and the currency is in capitals, whatever the provider uses.
struct payment_report {
  provider_ref ref = {};
  std::string redirect_url = {};
  std::optional<std::int64_t> amount = std::nullopt; // before refunds
  std::string currency = {};
  account_mode mode{};
  std::optional<std::int64_t> refunded = std::nullopt; // all pending and succeeded refunds together
  std::vector<refund_report> refunds = {};             // those that the answer names, not necessarily all
  dispute_state dispute{};
  std::int64_t lost_to_disputes = 0; // what lost disputes have taken
  std::int64_t in_open_disputes = 0; // what open ones have withdrawn

  /// 0: not known, or the state has none.
  std::int64_t dispute_amount() const {
    return dispute == dispute_state::lost ? lost_to_disputes : dispute == dispute_state::open ? in_open_disputes : 0;
  }

  static void fields(auto& m, auto& f) {
    f.unless(provider_ref{}, 1, m.ref)(2, m.redirect_url)(3, m.amount)(4, m.currency)(5, m.mode)(6, m.refunded);
    f(7, m.refunds)(8, m.dispute)(9, m.lost_to_disputes)(10, m.in_open_disputes);
  }

  friend bool operator==(const payment_report&, const payment_report&) = default;
};

/// What a charge carries from feature level 5 on. The idempotency key of a call is made of the reservation, the step,
/// `refund_number` and `generation`.
struct charge_details {
  payment_account account = {};
  provider_ref ref = {};
  payment_method method = payment_method::card;
  std::uint32_t generation = 0; // rises when a capture or cancel met `call_fault::stored_error`
  hold_id hold = {};
  wall_time created{};                                   // of the reservation; the page's expiry is derived from it
  std::optional<checkout_terms> checkout = std::nullopt; // of `open`
  // Of `refund`, whose amount is the charge's:
  std::uint32_t refund_number = 0;
  std::int64_t paid = 0;            // the whole payment
  std::int64_t refunded_before = 0; // by the refunds that the session knows the provider has
  bool is_rest = false;             // refund whatever is left: less than the charge's amount if the provider has less
  std::string email = {};           // of `open`: the buyer's, for the provider's page; since feature level 6
  std::int64_t tax_free = 0;        // that part of the charge's amount; since feature level 7, of `capture` since 8
  // Of `refund`, since feature level 8:
  std::optional<std::int64_t> refunded_at_most = std::nullopt; // if the provider has refunded more, nothing is sent
  std::uint32_t earlier_attempts = 0;                          // that were for other refunds, or sent nothing

  static void fields(auto& m, auto& f) {
    f.unless(payment_account{}, 1, m.account).unless(provider_ref{}, 2, m.ref)(3, m.method)(4, m.generation)(5, m.hold);
    f(6, m.created)(7, m.checkout)(8, m.refund_number)(9, m.paid)(10, m.refunded_before)(11, m.is_rest)(12, m.email);
    f(13, m.tax_free)(14, m.refunded_at_most)(15, m.earlier_attempts);
  }

  friend bool operator==(const charge_details&, const charge_details&) = default;
};

std::string_view word_of(payment_method m); // "free", "card", "redirect", "external", "box_office"
std::string_view word_of(account_mode m);   // "unknown", "test", "live"
std::string_view word_of(call_fault f);     // "none", "busy", "key_refused", "invalid", "stored_error"
std::string_view word_of(refund_state s);   // "PENDING", "SUCCEEDED", "FAILED", "UNCERTAIN", "RESOLVED", "OWED"
std::string_view word_of(refund_source s);  // "buyer", "operator", "event", "provider", "shop"
std::string_view word_of(dispute_state s);  // "NONE", "OPEN", "WON", "LOST", "INQUIRY"

/// The stamp of a refund or cancellation that is made now.
wall_time refund_stamp(const entry_time& now);

/// "RESERVATION-NUMBER_STAMP", or "RESERVATION-NUMBER" without a stamp.
std::string refund_id(const reservation_id& reservation, const refund_record& refund);
/// The id of `refund.replaced_by`.
std::string replacement_id(const reservation_id& reservation, const refund_record& refund);

/// What the refunds take from their payment, whether it was paid out or is still owed.
std::int64_t refunded_amount(const std::vector<refund_record>& refunds);

/// Takes so much from the refunds' `unassigned`, oldest first.
void take_unassigned(std::vector<refund_record>& refunds, std::int64_t amount);

/// How much of what lost disputes have taken has not yet stood in for a refund.
std::int64_t unused_dispute_amount(const std::vector<refund_record>& refunds, std::int64_t lost);

// Limits of what a session accepts and stores. Texts are in bytes.
constexpr std::size_t refunds_max = 100;                    // partial refunds of one reservation
constexpr std::size_t refund_records_max = 3 * refunds_max; // with retries, the provider's own, and their assignments
constexpr std::size_t refund_key_max = 255;
constexpr std::size_t reason_max = 500;
constexpr std::size_t order_id_max = 200;
constexpr const char* order_id_rule = "must be 1 to 200 bytes without control characters";

inline bool is_valid_order_id(std::string_view id) {
  return !id.empty() && id.size() <= order_id_max && !control_in(id);
}

constexpr std::size_t url_max = 4'096;

/// At most `most` bytes of a UTF-8 text, cut between two characters.
std::string clipped(std::string_view text, std::size_t most);

} // namespace sluice::domain
