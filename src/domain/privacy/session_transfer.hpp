// The session's side of an erasure: its state leaves through the event, and arrives under the alias two supersteps later.
#pragma once

#include "domain/privacy/erasure_messages.hpp"

namespace sluice::domain {

struct session_context;

/// Lets the sessions of party partners do what is due.
void wake_partners(const session_context& ctx, const session_state& state);
/// Sends the state to the event and clears it, unless the session is busy or something is open.
void release_state(const session_context& ctx, session_state& state, bool is_busy);
void adopt_state(const session_context& ctx, session_state& state, const session_state& adopted);

} // namespace sluice::domain
