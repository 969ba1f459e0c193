#include "sim/checkers/check_tokens.hpp"

namespace sluice::simulation {

void token_checker::answered(node_id bridge, const domain::event_definition& d, const entity_ref& to,
                             const test::any_message& m, const domain::reply& r) {
  auto now = run_.time_used(bridge);
  const auto* ticket = std::get_if<domain::ticket_reply>(&r);
  const auto* visit = std::get_if<domain::visit_reply>(&r);
  if (ticket != nullptr && m.get_if<domain::join>() != nullptr)
    queue_tokens_[{to.event, ticket->ticket}] =
        auth::queue_token_times(now, std::chrono::seconds{d.admission.waiting_ttl_seconds});
  if (const auto* claim = m.get_if<domain::claim_turn>(); claim != nullptr && visit != nullptr) {
    if (auto held = queue_tokens_.find({to.event, claim->ticket}); held != queue_tokens_.end())
      present(held->second, now, "a claim");
    issue_admission(now, d, to.event, *visit);
  }
  if (const auto* hold = m.get_if<domain::request_hold>();
      hold != nullptr && std::holds_alternative<domain::hold_reply>(r))
    if (auto held = admission_tokens_.find({to.event, hold->admission}); held != admission_tokens_.end())
      present(held->second, now, "a hold");
}

void token_checker::issue_admission(wall_time now, const domain::event_definition& d, event_number event,
                                    const domain::visit_reply& visit) {
  std::chrono::seconds ttl{d.admission.visit_seconds()};
  auth::token_times logged{visit.claimed, visit.expires};
  auto token = admission_tokens_[{event, visit.id}] =
      auth::admission_token_times(now, logged, ttl, d.gate == domain::gate_mode::renewed);
  run_.counts[deed::token_redated] += token == logged ? 0 : 1;
  constexpr std::chrono::seconds leeway{30};    // as in tools/gate/server.mjs
  constexpr std::chrono::minutes visit_max{65}; // the longest visit here, plus the hour by which a setting may change
  if (token.issued > now + leeway || token.expires + leeway <= now)
    run_.fail("tokens", "a new admission token is not valid by the clock of the node that issued it");
  else if (token.expires > now + visit_max)
    run_.fail("tokens", "a new admission token lasts " + std::to_string((token.expires - now).count()) + " ms");
}

/// The state machine granted the request, so the ticket is live.
void token_checker::present(const auth::token_times& token, wall_time now, const char* what) {
  if (auth::has_expired(token.expires, now, [] { return true; }))
    run_.fail("tokens", std::string{what} + " with a live ticket is refused because its token has expired");
}

} // namespace sluice::simulation
