// Decides the calls that carry out one charge: when to act, when to read the payment, and what the answers mean. Pure, so that
// a node's payment dispatcher and the simulator's follow the same rules.
#pragma once

#include "base/core/time/time.hpp"
#include "domain/model/effects.hpp"
#include "domain/model/messages.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::domain {

/// One call to the provider. The idempotency key is made of the reservation, the step, `details.refund_number` and
/// `details.generation`; of a cancel also of `found`, since closing a page and voiding a payment are different calls.
struct provider_request {
  reservation_id reservation;
  charge_step step{};
  bool inquire = false; // only read the payment; `step` says for which step
  std::int64_t amount = 0;
  std::string currency;
  std::string card;
  milliseconds deadline{};                 // from the call on, including the wait for a connection
  bool makes_token = false;                // only exchange `card` for a one-time token
  std::vector<priced_part> parts = {};     // what an authorisation pays for
  std::string metadata = {};               // the same as the provider is told it
  charge_details details = {};             // `ref` includes what earlier answers of this charge revealed
  std::optional<payment_state> found = {}; // as the last answer of this charge reported it
  bool is_partial = false;                 // of a refund: exactly this amount, not whatever is left
};

/// What came back from a call, understood as far as it goes. Only `payment` is the provider's word: a proxy's page, an
/// empty body or silence leave it empty, whatever the status.
struct provider_answer {
  std::uint32_t status = 0;             // HTTP's; 0: nothing came back
  std::optional<payment_state> payment; // as the provider reports it
  std::string reason;                   // the provider's code, if it gave one
  milliseconds come_back{};             // it asks to be left alone for that long
  std::string token{};                  // for a card, if that was asked for
  payment_report report{};              // what else the provider said of the payment
  call_fault fault = call_fault::none;
  std::string detail{};     // the cause of a fault, for operators; never a secret
  std::string metadata{};   // of a read: as Sluice sent it
  std::string state_text{}; // of a read: the provider's word for a state that Sluice does not understand
  std::optional<reservation_id> reservation{}; // of a read by the provider's ids alone
  bool is_final = false;                       // the provider refuses the step for good
  bool whole_refunds_only = false;             // of a read: the provider cannot refund a part of the payment
  bool ignores_tax_free = false;               // of a capture: the provider has taxed the part that is tax-free
  bool has_more_refunds = false;               // of a read: the report lacks some, which the provider can list
  bool may_be_replayed = false;                // of `busy`: the provider may have stored it under the idempotency key
  milliseconds queued{};                       // how long the call waited for the account's call budget

  bool is_told() const { return payment.has_value(); }

  friend bool operator==(const provider_answer&, const provider_answer&) = default;
};

/// Sets `fault` and `is_final` from `status` and `payment`, as Sluice's own protocol defines the statuses.
void classify_by_status(provider_answer& a);

/// Reason of a payment whose card was lost with the node that kept its number: nobody declined anything.
constexpr std::string_view card_needed_again = "CARD_NEEDED_AGAIN";
/// Reasons of refunds that were not sent.
constexpr std::string_view refund_exceeds_rest = "REFUND_TOO_LARGE";
constexpr std::string_view partial_refund_unsupported = "PARTIAL_REFUND_UNSUPPORTED";
constexpr std::string_view nothing_captured = "NOT_CAPTURED";

/// AUTHORISED and its kin.
std::string_view word_of(payment_state s);
std::optional<payment_state> payment_state_from(std::string_view word);

/// What a payment's state says about a step: it took effect, or never will. Empty: the step is still to be done.
std::optional<charge_outcome> judge(charge_step step, payment_state found);

/// Whether a charge that is under way stops retrying when `next` is queued for the same reservation.
bool supersedes(charge_step next, charge_step running);

/// Whether a charge that has not started is dropped when `next` is queued for the same reservation.
bool makes_obsolete(const charge& next, const charge& queued);

/// The outcome to report if it may reach a later leader. That one sends the authorisation again, so a rejected call no longer
/// proves that the provider has nothing.
charge_settled for_later_leader(charge_settled outcome);

struct charge_patience {
  milliseconds authorise{90'000}; // for the answer to an authorisation: banks think for a minute
  milliseconds act{30'000};       // to any other step
  milliseconds ask{5'000};        // to an inquiry
  milliseconds look{3'000};       // while a step is not answered, the provider is asked about it so often
  milliseconds first_wait{100};   // between two calls; doubles
  milliseconds last_wait{2'000};
  milliseconds silence{20'000};      // without the provider's word: then the outcome is reported as unknown
  milliseconds busy{60'000};         // longest the provider may send a charge away, all times together
  milliseconds before_cancel{3'000}; // an earlier step may be on its way from a process that died
  milliseconds capture{80'000};      // for the answer to the capture of a redirect payment, as in Stripe's SDK
  milliseconds check{5'000};         // replaces `silence` and `busy` for a check, which the session repeats
};

/// What to do next.
struct charge_move {
  enum class kind : std::uint8_t { act, ask, settle };

  kind what{};
  charge_step step{};      // of act: undoing may take another step than the one asked for
  milliseconds wait{};     // before it
  milliseconds deadline{}; // of the call
  milliseconds look{};     // of act: ask beside it so often, since the answer may be lost; 0: never
  // of settle
  charge_outcome outcome{};
  std::optional<payment_state> payment;
  std::string reason;
  std::optional<payment_report> report;
  call_fault fault = call_fault::none;
};

/// One charge. The host makes the call it is told to make, and hands in what came of it.
class charge_course {
public:
  /// `again`: an earlier leader may have carried it out. A later attempt of a step always counts as that.
  charge_course(const charge_patience& patience, charge what, bool again);

  const charge& what() const { return charge_; }

  /// May settle at once.
  charge_move begin();
  charge_move on(milliseconds now, const provider_answer& a);
  /// What an inquiry beside a step that is not answered yet says. Empty: go on waiting.
  std::optional<charge_move> on_look(const provider_answer& a) const;

  /// The call for the latest move, which is an `act` or an `ask`.
  provider_request request(const charge_move& next) const;
  /// The inquiry beside that call.
  provider_request look_request(const charge_move& next) const;
  /// The command that tells the session of a `settle` move.
  charge_settled settled(const charge_move& last) const;
  /// Whether the move settles the step, whatever a later leader has done meanwhile.
  bool is_conclusive(const charge_move& next) const;

  /// How long the charge has waited for the account's call budget. That time says nothing about the provider's speed.
  milliseconds queued() const { return queued_; }

private:
  bool has_details() const { return charge_.details.has_value(); }

  bool is_redirect() const { return details_.method == payment_method::redirect; }

  /// Whether this is a refund record, which may be for a part of the payment.
  bool is_recorded_refund() const { return has_details() && charge_.step == charge_step::refund; }

  void learn(const provider_answer& a);
  charge_move on_sent_away(const provider_answer& a);
  charge_move on_refund_deferred(const provider_answer& a);
  charge_move on_no_state(milliseconds now, const provider_answer& a);
  std::optional<charge_move> decided_by(const provider_answer& a) const;
  charge_move go_on(const provider_answer& a);
  bool can_act_on(payment_state found) const;
  bool is_key_spent() const;
  std::optional<charge_move> after_error(const provider_answer& read);
  charge_move on_refusal(const provider_answer& a);

  std::int64_t left_by_session() const;
  std::int64_t left_by(const provider_answer& a) const;
  std::optional<charge_move> refund_decided_by(const provider_answer& a) const;
  std::optional<charge_move> stop_for_unknown_refund(const provider_answer& read) const;
  std::optional<charge_move> size_refund(const provider_answer& read);

  charge_move call(bool asks, milliseconds wait);
  charge_move settle(charge_outcome outcome, const provider_answer& a, call_fault fault = call_fault::none) const;
  charge_move refuse(const provider_answer& a, std::string_view reason, call_fault fault = call_fault::none) const;
  milliseconds next_wait();
  milliseconds next_busy_wait();

  /// How the provider rejected the last call of `acting_`.
  struct rejection {
    call_fault fault = call_fault::none;
    bool is_final = false;
    std::string reason = {};
  };

  charge_patience patience_;
  charge charge_;
  charge_details details_;   // the charge's, with the ids that answers revealed
  charge_step acting_;       // of a cancel: what undoes the payment as it was found
  bool closes_page_ = false; // of a cancel: the page was found open
  bool may_have_acted_;      // an earlier call of the step may have reached the provider
  bool asking_ = false;      // by the last call
  std::optional<payment_state> found_;
  std::int64_t amount_; // to send; of a refund, at most what is left
  bool is_partial_ = false;
  rejection rejected_;
  std::uint32_t acts_ = 0;          // of `acting_`
  std::uint32_t refusals_ = 0;      // that left the payment as it was
  std::uint32_t stored_errors_ = 0; // in a row
  std::uint32_t deferrals_ = 0;     // of the refund, under its present key
  std::uint32_t waits_ = 0;
  std::uint32_t busy_waits_ = 0;
  std::optional<milliseconds> silent_since_; // nothing but silence and nonsense since then
  milliseconds sent_away_{};                 // altogether
  milliseconds queued_{};
};

} // namespace sluice::domain
