// Helpers that several files of admin routes share.
#pragma once

#include "http/routes.hpp"

#include <functional>
#include <string>

namespace sluice::http::routes {

/// Viewers see neither access codes nor customers.
inline bool is_viewer(const call_ptr& c) {
  return !domain::covers(c->role, domain::key_role::operator_);
}

/// A callback for any thread that answers the call with JSON. An empty text fails the call with `why`.
std::function<void(std::string)> answer_from_elsewhere(bridge& b, const call_ptr& c, errc why = errc::not_found,
                                                       std::string detail = "it is not active on this node");

/// The same for JSON from the partition's leader.
std::function<void(std::string)> answer_from_leader(bridge& b, const call_ptr& c);

} // namespace sluice::http::routes
