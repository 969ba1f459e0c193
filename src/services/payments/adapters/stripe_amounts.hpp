// Stripe's units and limits of amounts, from docs.stripe.com/currencies. Sluice counts in the minor units of ISO 4217, from which
// Stripe differs for ISK, UGX and MGA. Currencies are in capitals.
#pragma once

#include "base/core/result.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace sluice::payments::adapters::stripe {

/// An error if Stripe cannot charge exactly this amount. Nothing is ever rounded.
result<std::int64_t> to_stripe_units(std::int64_t amount, std::string_view currency);
/// Empty if it is not a whole number of Sluice's units.
std::optional<std::int64_t> from_stripe_units(std::optional<std::int64_t> amount, std::string_view currency);

/// Why Stripe would refuse a payment of this amount; empty: no reason is known.
std::string doubt_about_amount(std::int64_t amount, std::string_view currency);

} // namespace sluice::payments::adapters::stripe
