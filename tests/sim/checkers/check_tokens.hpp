// Issues and checks tokens by the bridge's own rules, each time with the clock of the node that the client asked.
#pragma once

#include "sim/scene.hpp"

#include "base/core/entity.hpp"
#include "domain/model/definition/event_definition.hpp"
#include "domain/model/replies.hpp"
#include "platform/auth/token_rules.hpp"

#include "support/any_message.hpp"

#include <map>
#include <utility>

namespace sluice::simulation {

/// A request that the state machines grant is never refused for its token's times, and a new admission token is valid
/// for a backend with the bridge's clock, for no longer than a visit. Owned by one run.
class token_checker {
public:
  explicit token_checker(scene& run) : run_{run} {}

  void answered(node_id bridge, const domain::event_definition& d, const entity_ref& to, const test::any_message& m,
                const domain::reply& r);

private:
  void issue_admission(wall_time now, const domain::event_definition& d, event_number event,
                       const domain::visit_reply& visit);
  void present(const auth::token_times& token, wall_time now, const char* what);

  scene& run_;
  std::map<std::pair<event_number, ticket_number>, auth::token_times> queue_tokens_;
  std::map<std::pair<event_number, admission_id>, auth::token_times> admission_tokens_;
};

} // namespace sluice::simulation
