// Who sends a request to an event with `identity: signed`.
#pragma once

#include "api/http/bridge.hpp"
#include "platform/auth/user_token.hpp"

#include <functional>

namespace sluice::http {

/// Calls `go_on` with the user id and buyer groups in the request's X-User-Token or login, at once or after the identity provider's keys have
/// been downloaded. Answers the call instead if the token is not accepted.
void with_signed_user(bridge& b, const call_ptr& c, const std::function<void(const auth::user_claim&)>& go_on);

/// Tells the event that the token's user is signed in, and what their login says of them now. Answers the call instead if that
/// fails.
void after_noting_identity(bridge& b, const call_ptr& c, const std::function<void()>& go_on);

/// The same for the buyer groups and `reportClaims` in a portal's token, which the calls with a buyer token no longer show.
void after_noting_groups(bridge& b, const call_ptr& c, const auth::user_claim& user,
                         const std::function<void()>& go_on);

} // namespace sluice::http
