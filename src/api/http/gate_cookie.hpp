// Gives a visitor the cookie that opens the gate.
#pragma once

#include "api/http/bridge.hpp"
#include "api/http/login/revocation.hpp"
#include "domain/model/feature_level.hpp"

namespace sluice::http {

/// Whether every node reads passes that name a device, and serves a waiting page that keeps the visitor's URL fragment.
inline bool has_current_gate(bridge& b) {
  return b.services().models.catalogue()->feature_level >= domain::gate_device_level;
}

/// Adds the pass for this visit of c->event to the response. The pass names the device that claimed the turn, because
/// page views do not carry X-Device.
inline void give_gate_pass(bridge& b, const call_ptr& c, ticket_number visit, net::response& r) {
  auth::gate_pass pass{c->event->number(), visit, b.clock().wall()};
  if (has_current_gate(b))
    pass.device = b.filter().caller_of(*c, {}).device;
  if (const auto& models = b.services().models; c->plan->definition().identity != domain::identity_mode::anonymous &&
                                                !c->who.user.empty() &&
                                                models.catalogue()->feature_level >= domain::revocation_level) {
    pass.person = customer_subject(models, pass.event, c->who.user);
    pass.login = c->who.login;
  }
  r.field("Set-Cookie", b.auth().gate().cookie(c->plan->definition().id, pass));
}

} // namespace sluice::http
