// The session's side of an erasure: its state leaves through the event, and arrives under the alias two supersteps later.
#pragma once

#include "domain/model/privacy/erasure_messages.hpp"

namespace sluice::domain {

struct session_context;

obstacles_reply obstacles_in(const session_state& state);
/// The users with whom the session shares seats or a visit; it may be one of them.
std::set<std::string> partners_in(const session_state& state);
void replace_partners(session_state& state, const alias_table& aliases);

/// Lets the sessions of party partners do what is due.
void wake_partners(const session_context& ctx, const session_state& state);
/// Sends the anonymised state to the event and clears it, unless the session is busy or something is open.
void release_state(const session_context& ctx, session_state& state, bool is_busy);
void adopt_state(const session_context& ctx, session_state& state, const adopt_session& t);

} // namespace sluice::domain
