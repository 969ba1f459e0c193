#include "domain/event/queue/join_rules.hpp"

#include "domain/event/schedule/sale_schedule.hpp"
#include "domain/model/definition/lookups.hpp"
#include "domain/model/feature_level.hpp"
#include "domain/model/rules/rule_check.hpp"

#include <algorithm>

namespace sluice::domain {

namespace {

/// Queue entries have 32-bit numbers that are never used again, and a raffle gives everybody a second one.
constexpr std::uint32_t queue_entries_max = 1'000'000'000;

refusal unknown_access_code() {
  return {errc::bad_value, "accessCode: there is no such code", {}, std::nullopt, error_cause::access_code};
}

} // namespace

std::optional<refusal> why_not_join(const event_context& ctx, const queue_conditions& sale, const waiting_room& room,
                                    const join& c, bool has_lane) {
  const auto& d = ctx.definition();
  switch (sale.phase) {
  case event_phase::scheduled:
    return refusal{errc::event_not_open,
                   d.pre_queue_seconds > 0 ? "nobody can join yet; the queue opens before the sale does"
                                           : "the sale has not opened yet",
                   {}};
  case event_phase::closed:
    return refusal{errc::event_closed, "the sale is over", {}};
  case event_phase::sold_out:
    if (sale.has_waiting_lists)
      break; // a queue entry is how somebody gets a token for the waiting lists
    return refusal{errc::sold_out, "every seat is sold", {}};
  default:
    break;
  }
  if (sale.is_draining)
    return refusal{errc::event_closed, "new joins are no longer accepted; users in the queue are still served", {}};
  if (d.admission.mode == admission_mode::reject)
    return refusal{errc::line_full, "new joins are rejected for now", {}};
  if (room.is_full())
    return refusal{errc::line_full, "the queue is full", {}};
  if (ctx.is_active(queue_bound_level) && room.book().last().value >= queue_entries_max)
    return refusal{errc::line_full, "the event has used all of its queue numbers", {}};
  // Before shares were recorded, keeping people apart was the only way to keep their limits.
  bool has_shares = ctx.is_active(queue_rules_level);
  if (room.together().has(c.user) && (!has_shares || room.is_queued(c.user)))
    return refusal{errc::in_a_party, "they share the place of somebody who joined for them", {}};
  if (!c.party.empty() && c.party.size() >= d.party_size)
    return refusal{errc::bad_value,
                   d.party_size < 2 ? "the event takes no parties"
                                    : "a party has at most " + std::to_string(d.party_size) + " people",
                   {}};
  if (!has_lane)
    return unknown_access_code();
  for (const auto& other : c.party)
    if (other == c.user || (has_shares ? room.is_queued(other) : room.counts_already(other, c.user)))
      return refusal{errc::in_a_party, "somebody of the party has a place already", {}};
  return std::nullopt;
}

bool needs_session_groups(const event_context& ctx, const queue_conditions& sale,
                          const std::vector<std::string>& groups) {
  const auto& d = ctx.definition();
  return sale.phase != event_phase::closed && !is_eligible(phase_at(d, ctx.now().wall)->eligible, groups);
}

std::optional<refusal> why_not_join_phase(const event_context& ctx, const queue_conditions& sale,
                                          std::vector<std::string> groups, const join_checked* checked) {
  const auto& d = ctx.definition();
  if (checked != nullptr) {
    groups.insert(groups.end(), checked->granted.begin(), checked->granted.end());
    for (const auto& id : checked->joined)
      if (const auto* group = find_by_id(d.buyer_groups, id); group != nullptr && !group->codes.empty())
        groups.push_back(id);
  }
  auto state = sale.phase == event_phase::prequeue ? event_phase::open : sale.phase; // for a join, it has begun
  return why_not_their_phase(d, ctx.now().wall, state, groups);
}

std::optional<refusal> why_not_rejoin(const waiting_room& room, ticket_number t, const join& c,
                                      std::optional<std::uint32_t> lane) {
  if (!lane)
    return unknown_access_code();
  // Once the ticket is admitted, a code has nothing left to do.
  auto own = room.apart().lane_of(t);
  if (!c.access_code.empty() && room.book().state_of(t) == ticket_state::waiting && own != *lane &&
      !is_overflow_lane(own))
    return refusal{errc::already_queued,
                   "accessCode: this user already waits in another lane; leave the queue, and join again with the code",
                   {}};
  const auto& members = room.together().members_of(t);
  if (!c.party.empty() && !std::is_permutation(c.party.begin(), c.party.end(), members.begin(), members.end()))
    return refusal{
        errc::already_queued,
        "party: this user is already in the queue alone or with others; leave the queue, and join again with the party",
        {}};
  return std::nullopt;
}

std::optional<std::uint32_t> lane_to_join(const event_definition& d, const waiting_room& room, const join& c,
                                          ticket_number live) {
  auto lane = lane_for(d, c.access_code);
  if (lane || buyer_groups_for(d, c.access_code).empty())
    return lane;
  return live ? room.apart().lane_of(live) : 0; // the code of a buyer group need not open a lane
}

std::vector<std::string> groups_granted_by(const event_definition& d, const join& c) {
  return buyer_groups_for(d, c.access_code, c.groups);
}

std::vector<std::string> groups_without_codes(const event_definition& d) {
  std::vector<std::string> ids;
  for (const auto& group : d.buyer_groups)
    if (group.codes.empty())
      ids.push_back(group.id);
  return ids;
}

} // namespace sluice::domain
