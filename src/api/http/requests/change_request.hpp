// Preview, then commit: the fields and answers that all routes which change a booking share. A route's preview is the same
// handler under its path with "/preview" appended.
#pragma once

#include "api/http/bridge.hpp"
#include "domain/model/changes/change_terms.hpp"

#include <optional>
#include <string>

namespace sluice::http::routes {

bool is_preview(const call_ptr& c);

/// Reads `reason`, which goes to the audit log.
std::string read_reason(json::object_reader& r, bool is_required);

/// Reads `expect`. Empty in a preview, which takes the body of its commit.
std::optional<std::uint64_t> read_expectation(json::object_reader& r, const call_ptr& c);

/// The fields beside `expect` that a route has.
struct change_fields {
  bool overrides = false;
  bool returns = false;            // `keepOffSale` and `paidOut`
  bool previews_overrides = false; // they change what happens, instead of allowing it
};

domain::change_terms read_change_terms(json::object_reader& r, const call_ptr& c, change_fields fields);

/// The Idempotency-Key, which a preview does not need.
result<std::string> key_of_change(const call_ptr& c);

/// Writes the fields of a preview, and who gets a notice. `user` and `email` are the booking's.
void write_preview(json::json_writer& w, bridge& b, const views::plan_view& plan, const domain::change_preview& preview,
                   const std::string& user);

/// Answers the call if the reply is a refusal or a preview. `user`: the booking's.
bool answer_unless_committed(bridge& b, const call_ptr& c, const std::string& user, const domain::reply& reply);

} // namespace sluice::http::routes
