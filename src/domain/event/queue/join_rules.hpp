// Who may join an event's queue, in which lane, and with which buyer groups.
#pragma once

#include "domain/event/event_context.hpp"
#include "domain/event/queue/queue_conditions.hpp"
#include "domain/event/queue/waiting_room.hpp"

#include <optional>
#include <string>
#include <vector>

namespace sluice::domain {

/// For a user without a live queue entry. `has_lane`: the access code, if any, is known.
std::optional<refusal> why_not_join(const event_context& ctx, const queue_conditions& sale, const waiting_room& room,
                                    const join& c, bool has_lane);

/// Whether the sale phase that is due needs a group that the join's `groups` lack. Only the session knows those of staff
/// and of earlier access codes.
bool needs_session_groups(const event_context& ctx, const queue_conditions& sale,
                          const std::vector<std::string>& groups);

/// For a user without a live queue entry. `groups` are those of the join; `checked` may be null.
std::optional<refusal> why_not_join_phase(const event_context& ctx, const queue_conditions& sale,
                                          std::vector<std::string> groups, const join_checked* checked);

/// Refuses an access code or a party that the user's live entry `t` does not have.
std::optional<refusal> why_not_rejoin(const waiting_room& room, ticket_number t, const join& c,
                                      std::optional<std::uint32_t> lane);

/// Empty: the access code is unknown. `live` is the user's queue entry, or 0.
std::optional<std::uint32_t> lane_to_join(const event_definition& d, const waiting_room& room, const join& c,
                                          ticket_number live);

std::vector<std::string> groups_granted_by(const event_definition& d, const join& c);

/// Every join brings its claims, but a code is given only once. Only these groups end with a new queue entry.
std::vector<std::string> groups_without_codes(const event_definition& d);

} // namespace sluice::domain
