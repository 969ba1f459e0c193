#include "api/gate/access/access_check.hpp"

#include "base/core/assert.hpp"

namespace sluice::gate {

void access_check::on(node_reply reply, bool may_hold) {
  SLUICE_ASSERT(!is_decided(), "a decided request makes no calls");
  has_joined_ = has_joined_ || step_ == access_step::join;
  if (request_.was_admitted && step_ == access_step::check &&
      (reply == node_reply::unreachable || reply == node_reply::busy))
    step_ = access_step::forward_admitted;
  else if (reply == node_reply::unreachable)
    step_ = request_.fails_open ? access_step::forward_unchecked : access_step::refuse_unavailable;
  else if (reply == node_reply::busy)
    step_ = access_step::refuse_unavailable;
  else if (step_ == access_step::check)
    step_ = after_check(reply);
  else if (step_ == access_step::join)
    step_ = after_join(reply);
  else
    step_ = after_claim(reply, may_hold);
}

access_step access_check::after_check(node_reply reply) const {
  auto explained_by = [this](access_step page) {
    return request_.kind == client_kind::page ? page : access_step::relay;
  };
  switch (reply) {
  case node_reply::admitted:
    return access_step::forward;
  case node_reply::waiting:
  case node_reply::no_place:
  case node_reply::unattended:
    return without_visit(reply == node_reply::unattended);
  case node_reply::blocked:
    return explained_by(access_step::refuse_blocked);
  case node_reply::overshared:
    return explained_by(access_step::refuse_overshared);
  case node_reply::no_event:
    return explained_by(access_step::refuse_no_event);
  default:
    return access_step::relay;
  }
}

access_step access_check::without_visit(bool is_unattended) const {
  // A program would follow the redirect, and take the waiting page for the site's.
  bool may_be_program = is_unattended || !request_.names_browser;
  if (request_.kind == client_kind::page && request_.is_safe && may_be_program)
    return access_step::refuse_unattended;
  if (request_.kind == client_kind::page)
    return request_.is_safe ? access_step::to_waiting_page : access_step::refuse_form;
  if (request_.kind == client_kind::script)
    return access_step::relay;
  if (request_.cannot_be_held)
    return access_step::refuse_hold;
  if (request_.has_place)
    return access_step::claim;
  // A place for a program that never comes back would stay empty for the claim window.
  return request_.can_return ? access_step::join : access_step::deferred;
}

access_step access_check::after_join(node_reply reply) const {
  if (reply == node_reply::withheld)
    return access_step::deferred;
  return reply == node_reply::waiting || reply == node_reply::admitted ? access_step::claim : access_step::relay;
}

access_step access_check::after_claim(node_reply reply, bool may_hold) const {
  switch (reply) {
  case node_reply::admitted:
    return access_step::forward;
  case node_reply::waiting:
    return may_hold ? access_step::claim : access_step::too_early;
  case node_reply::postponed:
    return access_step::too_early;
  case node_reply::no_place:
    return has_joined_ ? access_step::relay : access_step::join;
  default:
    return access_step::relay;
  }
}

} // namespace sluice::gate
