// A charge on its way to the payment provider: when to act, when to ask, and what the answers mean. Pure, so that a node's
// payment desk and the simulation's follow the same rules.
#pragma once

#include "core/time.hpp"
#include "domain/messages.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace sluice::domain {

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

  bool is_told() const { return payment.has_value(); }

  friend bool operator==(const provider_answer&, const provider_answer&) = default;
};

/// Reason of a payment whose card was lost with the node that kept its number: nobody declined anything.
constexpr std::string_view card_needed_again = "CARD_NEEDED_AGAIN";

/// AUTHORISED and its kin.
std::string_view word_of(payment_state s);
std::optional<payment_state> payment_state_from(std::string_view word);

/// What a payment's state says about a step: it took effect, or never will. Empty: the step is still to be done.
std::optional<charge_outcome> judge(charge_step step, payment_state found);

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
};

/// One charge. The host makes the call it is told to make, and hands in what came of it.
class charge_course {
public:
  /// `again`: an earlier desk may have carried it out. The provider may have forgotten its idempotency key since.
  charge_course(const charge_patience& patience, charge_step step, bool again);

  charge_move begin();
  charge_move on(milliseconds now, const provider_answer& a);
  /// What an inquiry beside a step that is not answered yet says. Empty: go on waiting.
  std::optional<charge_move> on_look(const provider_answer& a) const;

private:
  static constexpr std::uint32_t refusals_max = 3;
  static constexpr std::uint32_t acts_max = 4;

  charge_move call(bool asks, milliseconds wait);
  charge_move settle(charge_outcome outcome, const provider_answer& a) const;
  charge_move go_on(const provider_answer& a);
  milliseconds next_wait();

  charge_patience patience_;
  charge_step step_;
  charge_step acting_; // of a cancel: what undoes the payment as it was found
  bool again_;
  bool asking_ = false;        // by the last call
  std::uint32_t acts_ = 0;     // of `acting_`
  std::uint32_t refusals_ = 0; // that left the payment as it was
  std::uint32_t waits_ = 0;
  std::optional<milliseconds> silent_since_; // nothing but silence and nonsense since then
  milliseconds sent_away_{};                 // altogether
};

} // namespace sluice::domain
