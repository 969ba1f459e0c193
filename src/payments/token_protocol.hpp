// The payment provider's call that exchanges a card number for a one-time token. Pure functions.
//
//   POST /v1/tokens  {card}   answered 2xx {token}
//
// Providers that do not have this call answer something else, or nothing.
#pragma once

#include <string>
#include <string_view>

namespace sluice::http {

/// The bytes of one request; `host` is the value of the Host field.
std::string token_request_text(std::string_view card, std::string_view host);

/// The token in the provider's answer; empty if there is none.
std::string read_token(unsigned status, std::string_view body);

} // namespace sluice::http
