// Gives a visitor the cookie that opens the gate.
#pragma once

#include "api/http/bridge.hpp"
#include "api/http/login/revocation.hpp"

namespace sluice::http {

/// Adds the pass for this visit of c->event to the response. The pass names the device that claimed the turn, because
/// page views do not carry X-Device.
inline void give_gate_pass(bridge& b, const call_ptr& c, ticket_number visit, net::response& r) {
  auth::gate_pass pass{c->event->number(), visit, b.clock().wall()};
  pass.device = b.filter().caller_of(*c, {}).device;
  if (c->plan->definition().identity != domain::identity_mode::anonymous && !c->who.user.empty()) {
    pass.person = customer_subject(b.services().models, pass.event, c->who.user);
    pass.login = c->who.login;
  }
  r.field("Set-Cookie", b.auth().gate().cookie(c->plan->definition().id, pass));
}

} // namespace sluice::http
