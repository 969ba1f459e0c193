// Calls about one's own ticket that wait: for any change, or for the turn.
#pragma once

#include "api/http/bridge.hpp"
#include "api/http/presence.hpp"
#include "platform/views/json/views.hpp"

#include <chrono>
#include <functional>
#include <string>
#include <string_view>

namespace sluice::http {

/// `waited`: as `Prefer: wait` asked for. `token` and `receipt` are what a join returns.
void answer_ticket(bridge& b, const call_ptr& c, const views::ticket_view& v, unsigned status,
                   std::string_view token = {}, bool waited = false, std::string_view receipt = {});

/// Asks the leader about the ticket and hands the result to `answer_it`. A refusal answers the call.
void ask_leader(bridge& b, const call_ptr& c, std::function<bool(const views::ticket_view&)> answer_it);

/// A long poll: checks on every tick, and answers when the ticket's ETag differs from `known` or at `until`.
void wait_for_change(bridge& b, const call_ptr& c, std::string known, std::chrono::steady_clock::time_point until);

/// Calls `done` with the ticket once it is no longer waiting, or when `wait` has passed.
void await_turn(bridge& b, const call_ptr& c, std::chrono::milliseconds wait,
                std::function<void(const views::ticket_view&)> done);

} // namespace sluice::http
