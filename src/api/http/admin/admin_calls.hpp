// Helpers that several files of admin routes share.
#pragma once

#include "api/http/routes.hpp"
#include "platform/rpc/on_text.hpp"

namespace sluice::http::routes {

/// Viewers see neither access codes nor customers.
inline bool is_viewer(const call_ptr& c) {
  return !domain::covers(c->role, domain::key_role::operator_);
}

/// A callback for any thread that answers the call with JSON, or fails it with the error.
rpc::on_text answer_from_elsewhere(bridge& b, const call_ptr& c);

/// The same for JSON from a partition's leader. If none answers, the error names the partitions that have no leader.
rpc::on_text answer_from_leader(bridge& b, const call_ptr& c);

/// Reads `userId`.
std::string read_customer_id(json::object_reader& r);

} // namespace sluice::http::routes
