// Who sends a request to an event with `identity: signed`.
#pragma once

#include "http/bridge.hpp"

#include <functional>
#include <string>

namespace sluice::http {

/// Calls `go_on` with the user id in the request's X-User-Token, at once or after the identity provider's keys have
/// been downloaded. Answers the call instead if the token is not accepted.
void with_signed_user(bridge& b, const call_ptr& c, const std::function<void(const std::string&)>& go_on);

} // namespace sluice::http
