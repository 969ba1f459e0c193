// A row of the route table.
#pragma once

#include "base/net/request.hpp"
#include "domain/model/catalogue/catalogue_messages.hpp"
#include "domain/model/definition/event_definition.hpp"

#include <cstdint>
#include <memory>
#include <optional>
#include <string_view>
#include <vector>

namespace sluice::http {

class bridge;
struct call;

/// A `file` and a payment provider's `webhook` may exceed the usual size limit.
enum class body_kind : std::uint8_t { none, json, optional_json, file, webhook };

/// The visitor's token that a route requires.
enum class token_need : std::uint8_t { none, any, queue, admission };

/// What the bridge checks before it calls a route's handler: event, token, staleness and rate limit, in this order.
struct preconditions {
  bool event = false; // the first path parameter names an event, and a required token is for that event
  token_need token = token_need::none;
  bool may_be_expired = false;                              // the token
  std::optional<domain::limited_call> limit = std::nullopt; // counted for the token's user; needs event and token
  bool current = false;    // the route shows or relies on read models, which must not be stale; needs event
  bool for_offers = false; // where the event has waiting lists, any of its tokens will do, and the session decides
  bool filters_by_scope = false; // the handler shows a limited key only what `call::scope` has; see `route_scope`
};

struct route {
  net::method method;
  std::string_view pattern; // "{x}" matches one segment
  body_kind body = body_kind::none;
  std::optional<domain::key_role> role; // the key role an admin route requires
  void (*handle)(bridge&, const std::shared_ptr<call>&) = nullptr;
  preconditions needs = {};
};

/// The whole route table. A test compares it with openapi.json.
const std::vector<route>& all_routes();

} // namespace sluice::http
