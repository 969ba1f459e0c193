// One payment as a simulated provider records it.
#pragma once

#include "sim/agenda.hpp"

#include "domain/model/payment/payment_types.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace sluice::simulation {

/// The accounts beside the default one, which takes cards.
constexpr std::string_view stripe_account = "stripe"; // a hosted page, and a capture after the authorisation
constexpr std::string_view toss_account = "toss";     // an approval by the buyer's return; the capture may decline

struct provider_refund {
  domain::refund_report report;
  bool is_itemised = true; // the card provider only counts a refund of the whole rest
};

struct payment {
  std::string account;
  domain::provider_ref ref;
  std::int64_t amount = 0;
  std::string currency;
  domain::account_mode mode = domain::account_mode::test;
  std::string metadata;

  // The page.
  std::uint32_t pages = 0;    // ever created
  bool is_open = false;       // the buyer can pay there
  bool is_submitted = false;  // the buyer has, and the bank has not answered
  bool is_mismatched = false; // it took something else than Sluice asked for
  bool is_hidden = false;     // reads do not find it before the capture
  bool expired = false;

  // The money.
  std::int64_t authorised = 0;
  std::int64_t captured = 0;
  bool declined = false;
  bool capture_refused = false;
  bool voided = false;
  bool capturing = false;            // not done yet
  bool captured_after_error = false; // by a call that was answered with a server error
  std::uint32_t captures = 0;
  std::uint32_t refunds_refused = 0;
  micros authorised_at = 0;
  std::vector<provider_refund> refunds;
  domain::dispute_state dispute{};
  std::vector<domain::dispute_state> dispute_history; // ends with `dispute`

  std::uint32_t errors_to_come = 0;  // further calls that meet a stored error
  std::uint32_t effects_to_come = 0; // of calls that met one

  // Set from outside Sluice.
  bool is_added = false;     // the cluster did not begin it
  bool is_tampered = false;  // changed without a cause that Sluice could know
  std::string unknown_state; // the provider's word for a state that Sluice does not understand

  domain::payment_state state() const;
  /// Pending and succeeded refunds together.
  std::int64_t refunded() const;

  std::int64_t left() const { return captured - refunded(); }

  /// The pending or succeeded refund of Sluice's record with this number; null: there is none.
  const provider_refund* refund_numbered(std::uint32_t number) const;
  domain::payment_report report() const;
};

} // namespace sluice::simulation
