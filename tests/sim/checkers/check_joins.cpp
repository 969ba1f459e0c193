#include "sim/checkers/check_joins.hpp"

#include <algorithm>

namespace sluice::simulation {

namespace {

bool has_other_party(const domain::join& wish, const line_checker::ticket& t) {
  return !wish.party.empty() && !std::ranges::is_permutation(wish.party, t.party);
}

} // namespace

void join_checker::fail(const entry_stamp& at, event_number event, const std::string& what) {
  run_.fail("joins", "event " + std::to_string(event.value) + ", " + to_string(at) + ": " + what);
}

void join_checker::answered(const entry_stamp& at, event_number event, const domain::join& wish,
                            const domain::reply& r) {
  if (at.level < queue_rules_level || lines_.definition(event) == nullptr || lines_.removed(event))
    return;
  if (const auto* given = std::get_if<domain::ticket_reply>(&r))
    check_ticket(at, event, wish, *given);
  else if (const auto* refused = std::get_if<domain::refusal>(&r))
    check_refusal(at, event, wish, refused->why);
}

bool join_checker::opens_lane(const entry_stamp& at, event_number event, const std::string& code,
                              std::optional<std::uint32_t> lane) const {
  for (const auto* d : lines_.in_force(event, at.index))
    for (std::uint32_t i = 0; i < d->lanes.size(); ++i)
      if (lane.value_or(i + 1) == i + 1 && std::ranges::count(d->lanes[i].codes, code) > 0)
        return true;
  return false;
}

bool join_checker::grants_group(const entry_stamp& at, event_number event, const std::string& code) const {
  for (const auto* d : lines_.in_force(event, at.index))
    for (const auto& group : d->buyer_groups)
      if (std::ranges::count(group.codes, code) > 0)
        return true;
  return false;
}

void join_checker::check_ticket(const entry_stamp& at, event_number event, const domain::join& wish,
                                const domain::ticket_reply& r) {
  const auto* t = lines_.find(event, r.ticket);
  if (t == nullptr)
    return; // answer_checker reports it
  bool is_waiting = r.state == domain::ticket_state::waiting && !r.is_missed;
  if (has_other_party(wish, *t))
    return fail(at, event, "the party of " + wish.user + " was neither applied nor refused");
  // The code's lane no longer matters once admitted, and an overflow lane takes its place.
  auto lane = is_waiting && !domain::is_overflow_lane(t->lane) ? std::make_optional(t->lane) : std::nullopt;
  if (!wish.access_code.empty() && !opens_lane(at, event, wish.access_code, lane) &&
      !grants_group(at, event, wish.access_code))
    return fail(at, event, "the access code of " + wish.user + " was neither applied nor refused");
  if (!is_waiting && t->joined_at == at.index && t->found_waiting > 0)
    fail(at, event, wish.user + " entered at once, past " + std::to_string(t->found_waiting) + " who wait");
}

void join_checker::check_refusal(const entry_stamp& at, event_number event, const domain::join& wish, errc why) {
  if (why == errc::in_a_party) {
    auto is_taken = [&](const std::string& member) {
      return member == wish.user || lines_.had_place(event, member, at.index);
    };
    if (!lines_.had_place(event, wish.user, at.index) && std::ranges::none_of(wish.party, is_taken))
      fail(at, event, wish.user + " is locked out by a party, although none of these people has a place");
  } else if (why == errc::already_queued) {
    ++run_.counts[deed::rejoin_refused];
    if (lines_.visit_changed(event, wish.user, at.index))
      return; // the ticket that the request met may have been replaced
    const auto* t = lines_.find(event, lines_.ticket_of(event, wish.user).value_or(ticket_number{}));
    if (t == nullptr || domain::is_terminal(t->state))
      return fail(at, event, wish.user + " is refused as queued already, but has no live ticket");
    bool has_other_lane = !wish.access_code.empty() && !opens_lane(at, event, wish.access_code, t->lane) &&
                          !grants_group(at, event, wish.access_code);
    if (!has_other_party(wish, *t) && !has_other_lane && lines_.defined_at(event) != at.index)
      fail(at, event, wish.user + " rejoined with the same lane and party, and was refused");
  }
}

} // namespace sluice::simulation
