// Compares one reservation with its payment. Amounts are net: what was paid, less what went back.
#pragma once

#include "services/reconciliation/mismatch.hpp"
#include "services/reconciliation/provider_payment.hpp"
#include "services/reconciliation/sale_snapshot.hpp"

namespace sluice::reconciliation {

/// "50.00 EUR"
std::string money_text(std::int64_t amount, const std::string& currency);

/// The provider's text as far as it is safe to print: cut to `length_max`, and empty unless it is UTF-8 without controls.
std::string provider_text(std::string_view text, std::size_t length_max);

/// Whether a provider should have a payment for it, with Sluice's metadata.
bool has_listed_payment(const booking& b);

/// Whether its payment has ended, so that the two can be compared.
bool is_comparable(const booking& b);

/// Including those that an operator accepted.
std::vector<mismatch> differences(const booking& b, const provider_payment& p);

/// Whether the provider has returned money that Sluice did not send, and for which no operator has returned items since.
bool has_unexplained_refund(const booking& b, const provider_payment& p);

/// The refunds and the dispute that the provider reports and the session has not recorded; empty: there are none.
std::optional<domain::note_provider_change> unrecorded_change(const booking& b, const provider_payment& p);

} // namespace sluice::reconciliation
