// The payment provider's protocol: builds requests and reads answers. Pure functions.
//
//   POST /v1/payments/{reference}/{authorise|capture|void|refund}  {amount, currency, card}, Idempotency-Key
//   GET  /v1/payments/{reference}
//
// Both answer {state, code?}. `state` is the payment's state after the call, whatever the HTTP status: NONE,
// AUTHORISED, DECLINED, CAPTURED, VOIDED or REFUNDED; anything else is no answer. Status 402 also refuses the step for
// good.
#pragma once

#include "actors/provider_port.hpp"

#include <string>
#include <string_view>

namespace sluice::http {

/// The bytes of one request; `host` is the value of the Host field.
std::string provider_request_text(const actors::provider_request& r, std::string_view host);

struct provider_response {
  unsigned status = 0;
  std::string_view retry_after; // the field's value, seconds or a date; empty if absent
  std::string_view body;
};

/// Reads an answer as untrusted input: `payment` stays empty unless the provider states this very payment's state.
domain::provider_answer read_provider_answer(const actors::provider_request& r, const provider_response& response,
                                             wall_time now);

} // namespace sluice::http
