// Verifies and reads Stripe's webhooks. A webhook only names a payment to read, since it may be late, repeated or out of order.
#pragma once

#include "services/payments/adapter.hpp"

namespace sluice::payments::adapters::stripe {

/// As `adapter::read_webhook`. One `v1` signature by any of the account's webhook secrets is enough.
result<std::optional<reservation_id>> read_signed_event(const webhook_request& w, const account_settings& account);

} // namespace sluice::payments::adapters::stripe
