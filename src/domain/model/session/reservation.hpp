// A session's record of one purchase: its seats, the progress of its payment, and its refunds.
#pragma once

#include "domain/model/box_office/box_office_sale.hpp"
#include "domain/model/open_money/open_money.hpp"
#include "domain/model/payment/payment_split.hpp"
#include "domain/model/payment/payment_types.hpp"
#include "domain/model/rebooking/rebooking_types.hpp"
#include "domain/model/states.hpp"
#include "domain/model/tickets/contact.hpp"
#include "domain/model/tickets/ticket_ledger.hpp"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace sluice::domain {

/// What a hold was when its payment began, and is again if that fails.
struct kept_hold {
  log_time deadline{};
  wall_time expires{};
  std::vector<std::string> extended_by;
  std::uint32_t declined = 0;

  static void fields(auto& m, auto& f) { f.present(17, m.deadline)(18, m.expires)(19, m.extended_by)(20, m.declined); }

  friend bool operator==(const kept_hold&, const kept_hold&) = default;
};

enum class checkout_stage : std::uint8_t {
  opening = 0,    // the provider's page is being created
  waiting = 1,    // the buyer is at the provider's or the shop's checkout
  last_check = 2, // the deadline has passed, and the payment is read once more
  closing = 3,    // the page is being closed; the hold returns after that
  authorised = 4, // a capture was sent
  ended = 5,      // and no capture can take effect
};

constexpr bool is_known(checkout_stage s) {
  return s <= checkout_stage::ended;
}

/// The part of a payment that the buyer makes elsewhere.
struct checkout_progress {
  checkout_stage stage{};
  checkout_terms terms;
  log_time began{};
  std::string redirect_url;
  std::optional<log_time> deadline;  // set when the buyer can first pay
  wall_time pay_before{};            // the same, for people
  std::optional<log_time> half_time; // the payment is read then, even without a hint
  std::optional<log_time> check_at;  // and then, after a hint
  log_time checked_at{};
  std::uint32_t checks = 0;
  bool return_rejected = false; // reported once, since anybody can send a wrong return
  std::string failure;          // the reservation's reason once the page is closed
  bool names_buyer = false;     // the provider gets the address; fixed, since a repeated call must be the same

  bool is_open() const { return stage == checkout_stage::waiting || stage == checkout_stage::last_check; }

  static void fields(auto& m, auto& f) {
    f(1, m.stage)(2, m.terms)(3, m.began)(4, m.redirect_url)(5, m.deadline)(6, m.pay_before)(7, m.half_time);
    f(8, m.check_at)(9, m.checked_at)(10, m.checks)(11, m.return_rejected)(12, m.failure)(13, m.names_buyer);
  }

  friend bool operator==(const checkout_progress&, const checkout_progress&) = default;
};

/// The refund that is being sent. Its parameters are fixed, because providers compare them under an idempotency key.
struct refund_call {
  std::uint32_t number = 0;
  std::int64_t refunded_before = 0;
  bool is_rest = false;
  std::uint32_t earlier_attempts = 0;                          // of the refunds before it
  std::optional<std::int64_t> refunded_at_most = std::nullopt; // see `charge_details`

  static void fields(auto& m, auto& f) {
    f(1, m.number)(2, m.refunded_before)(3, m.is_rest)(4, m.earlier_attempts)(5, m.refunded_at_most);
  }

  friend bool operator==(const refund_call&, const refund_call&) = default;
};

/// A payment's progress. `step` is what is awaited from the provider.
struct payment {
  std::optional<charge_step> step;
  std::uint32_t attempt = 0;
  log_time give_up{};               // of capture and refund: STUCK from then on; of other steps: the payment fails then
  std::optional<log_time> retry_at; // the provider's answer was unknown: ask again then
  payment_method method{};
  std::string card;
  std::optional<kept_hold> hold;         // none: the seats return when the payment fails
  std::optional<log_time> given_up;      // from then on whatever the provider has of it is undone
  bool resting = false;                  // it has nothing, and is asked now and then whether something came
  std::optional<wall_time> silent_since; // it does not answer
  // The rest since feature level 5.
  payment_account account = {};
  provider_ref ref = {};
  std::uint32_t generation = 0; // of the step's idempotency key
  std::optional<checkout_progress> checkout = std::nullopt;
  std::optional<refund_call> refunding = std::nullopt;
  std::uint32_t refunds_sent = 0;    // the number of the last refund that the provider has answered
  std::uint32_t refund_attempts = 0; // of all refunds, so that a late answer to one is not taken for the next one's

  /// Whether it is at this stage of a checkout.
  bool is_at(checkout_stage stage) const { return checkout && checkout->stage == stage; }

  static void fields(auto& m, auto& f) {
    f(11, m.step)(12, m.attempt)(13, m.give_up)(14, m.retry_at)(15, m.method)(16, m.card).group(17, m.hold);
    f(21, m.given_up)(22, m.resting)(23, m.silent_since);
    f.unless(payment_account{}, 24, m.account).unless(provider_ref{}, 25, m.ref)(26, m.generation)(27, m.checkout);
    f(28, m.refunding)(29, m.refunds_sent)(30, m.refund_attempts);
  }

  friend bool operator==(const payment&, const payment&) = default;
};

/// The `failure` of a refund that became UNCERTAIN.
constexpr std::string_view uncertain_failure = "PROVIDER_ERROR";

/// What a refund was requested with, to recognise a repeat.
struct refund_digest {
  std::uint32_t number = 0;
  std::uint64_t hash = 0;

  static void fields(auto& m, auto& f) { f(1, m.number).fixed(2, m.hash); }

  friend bool operator==(const refund_digest&, const refund_digest&) = default;
};

struct divided_parts {
  std::vector<priced_part> returned;
  std::vector<priced_part> kept;
};

struct reservation {
  hold_id hold;
  log_index fence = 0; // of the pin
  reservation_state state{};
  std::string reason;
  std::vector<priced_part> parts; // that it still has; a cancelled one keeps its last
  std::int64_t amount = 0;        // as paid
  std::string currency;
  wall_time created{};
  wall_time changed{};
  payment pay;
  // The rest since feature level 5.
  std::string order_id = {};
  std::vector<refund_record> refunds = {}; // refunds[i].number == i + 1
  std::vector<refund_digest> digests = {};
  std::uint32_t cancelled_by = 0;       // the number of the refund that cancelled it
  std::vector<priced_part> bought = {}; // `parts` as they were paid for; empty until the first partial return
  dispute_state dispute{};
  bool restored = false;
  ticket_ledger tickets = {};
  buyer_contact contact = {};
  std::vector<std::string> resends = {}; // the request ids of the latest `send_tickets`
  std::optional<box_office_sale> box_office = std::nullopt;
  std::uint64_t booking_digest = 0;   // of its `book_at_box_office`, to recognise a repeat
  std::uint32_t refunds_reviewed = 0; // what a lost dispute withheld from this many refunds has been recorded as owed
  wall_time confirmed{};              // zero below feature level 6
  std::optional<rebooking> replaces = std::nullopt;
  std::uint32_t link_generation = 0;          // counts its reissues; only the link with this number opens it
  std::optional<item_pin> pin = std::nullopt; // of a purchase in another session; since feature level 7
  bool has_paid_prices = false;               // although it is restored; likewise
  bool is_from_selection = false;             // see `book_selection`
  // The rest since feature level 8.
  std::uint32_t revision = 0;        // counts the records of its refunds and disputes, to recognise an outdated report
  std::int64_t dispute_amount = 0;   // what open or lost disputes have taken; 0: not known
  std::uint32_t refunds_at_loss = 0; // how many refunds it had when the dispute was lost
  std::int64_t regained = 0;         // the sum of its notes "adjusted"
  open_money open = {};              // as the event has counted it
  std::vector<std::uint64_t> reversed =
      {};                      // the requests that reversed a recorded payment, and those that had recorded it
  bool counts_as_test = false; // in the event's `test_revenue`; since feature level 9

  std::uint32_t count() const;

  /// The most that an operator can refund.
  std::int64_t left() const { return std::max<std::int64_t>(split_of(*this).revenue(), 0); }

  /// What returning these of its items refunds, unless an operator names an amount.
  std::int64_t value_of(const divided_parts& items, std::uint32_t level) const;

  bool is_unpaid() const { return box_office && box_office->is_unpaid; }

  bool is_replacing() const { return replaces && replaces->state == rebooking_state::pending; }

  /// Whether blocks count some of its items as those of the booking that it replaces.
  bool shares_stock() const { return replaces && !replaces->old.carried.empty(); }

  /// What blocks have of these items under its own hold.
  std::vector<priced_part> own_stock(const std::vector<priced_part>& items) const {
    return replaces ? net_parts(items, replaces->old.carried) : items;
  }

  bool is_disputed() const { return forbids_refunds(dispute); }

  /// A dispute is open, or lost for an amount that is not known. After any other loss, the rest can be refunded.
  bool blocks_refunds() const { return is_disputed() && (dispute == dispute_state::open || dispute_amount == 0); }

  /// How much of this value a lost dispute has returned already.
  std::int64_t covered_by_dispute(std::int64_t value) const;
  /// Likewise of tickets that are returned now. The dispute has first taken what was kept of earlier returns.
  std::int64_t tickets_covered_by_dispute(std::int64_t value) const;

  /// The provider is to get it, and has not been asked yet.
  bool is_unsent(const refund_record& refund) const {
    return refund.state == refund_state::pending && refund.source != refund_source::provider &&
           refund.number > (pay.refunding ? pay.refunding->number : pay.refunds_sent);
  }

  /// Whether such a refund makes the provider or the shop pay. A shop's own and the box office's only record a payout.
  bool pays_out(refund_source source) const { return source != refund_source::shop && !box_office; }

  /// Its payment has neither succeeded nor failed.
  bool is_being_paid() const {
    return state == reservation_state::paying || (state == reservation_state::stuck && pay.step != charge_step::refund);
  }

  /// Cancelled below feature level 5, and so refunded in full without a record.
  bool is_cancelled_without_record() const;

  /// When the session has to act on it without a message.
  std::optional<log_time> next_deadline() const;

  /// How the provider's report differs from this payment, for operators; empty: it does not.
  std::string mismatch_with(const payment_report& report) const;

  /// The refund that the provider is to get next; null: none.
  const refund_record* next_refund() const;

  /// The sum of the refunds that the provider is known to have.
  std::int64_t refunded_at_provider() const;

  /// The same with those that it may have.
  std::int64_t refunded_at_most() const;

  /// The state of a cancelled reservation, as its refunds decide it.
  reservation_state cancelled_state() const;

  static void fields(auto& m, auto& f) {
    f(2, m.hold)(3, m.fence)(4, m.state)(5, m.reason)(6, m.parts)(7, m.amount)(8, m.currency)(9, m.created);
    f(10, m.changed);
    payment::fields(m.pay, f);
    f(40, m.order_id)(41, m.refunds)(42, m.digests)(43, m.cancelled_by)(44, m.bought)(45, m.dispute)(46, m.restored);
    f(47, m.refunds_reviewed)(48, m.confirmed);
    f.unless(ticket_ledger{}, 160, m.tickets).unless(buyer_contact{}, 161, m.contact)(162, m.resends);
    f(215, m.box_office)
        .fixed(216, m.booking_digest)(240, m.replaces)(241, m.link_generation)(250, m.pin)(251, m.has_paid_prices);
    f(260, m.revision)(261, m.dispute_amount)(262, m.refunds_at_loss)(263, m.regained);
    f.unless(open_money{}, 264, m.open)(265, m.reversed)(270, m.is_from_selection)(271, m.counts_as_test);
  }

  friend bool operator==(const reservation&, const reservation&) = default;
};

/// Cut to the lengths that a session stores.
buyer_contact clipped(const buyer_contact& contact);

/// Whether each part names seats or places, and no block or seat is named twice.
bool are_well_formed(const std::vector<wanted_part>& parts);

/// Takes `wanted` out of `parts`. Empty if it is not well formed, or names something that `parts` lacks.
std::optional<divided_parts> divide(const std::vector<priced_part>& parts, const std::vector<wanted_part>& wanted);

/// Returns all that `parts` has in one block.
divided_parts split_off(const std::vector<priced_part>& parts, block_number block);

} // namespace sluice::domain
