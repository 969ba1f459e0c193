// The rows of the route table, by file. Each row's handler runs on its bridge's thread and answers the call, at once or
// later. Key roles are set for admin routes only.
#pragma once

#include "api/http/bridge.hpp"

namespace sluice::http::routes {

std::vector<route> queue_routes();
std::vector<route> order_routes();
std::vector<route> gate_routes();
std::vector<route> stock_routes();
std::vector<route> asset_routes();
std::vector<route> hold_routes();
std::vector<route> payment_routes();
std::vector<route> purchase_routes();
std::vector<route> provider_routes();
std::vector<route> checkout_routes();
std::vector<route> refund_routes();
std::vector<route> exchange_routes();
std::vector<route> waiting_list_routes();
std::vector<route> ticket_routes();
std::vector<route> door_routes();
std::vector<route> account_routes();
std::vector<route> event_routes();
std::vector<route> series_routes();
std::vector<route> seat_routes();
std::vector<route> box_office_routes();
std::vector<route> table_routes();
std::vector<route> message_routes();
std::vector<route> group_routes();
std::vector<route> report_routes();
std::vector<route> analytics_routes();
std::vector<route> customer_routes();
std::vector<route> key_routes();
std::vector<route> console_routes();
std::vector<route> upload_routes();
std::vector<route> inspect_routes();
std::vector<route> cluster_routes();
std::vector<route> backup_routes();
std::vector<route> monitoring_routes();
std::vector<route> node_routes();
std::vector<route> edge_routes();
std::vector<route> client_routes();
std::vector<route> plain_routes();
std::vector<route> feed_routes();
std::vector<route> consumer_routes();
std::vector<route> letter_routes();
std::vector<route> erasure_routes();
std::vector<route> sign_in_routes();
std::vector<route> me_routes();
std::vector<route> my_booking_routes();
std::vector<route> sale_routes(); // before event_routes, whose actions/{action} matches any word

// Shared by several files:

/// For a route whose first path parameter names an event.
inline constexpr preconditions an_event{.event = true};
/// For a route that limited keys may call although its path names no event.
inline constexpr preconditions within_scope{.filters_by_scope = true};
/// `an_event`, for a route that shows the present state of the event's queue or stock.
inline constexpr preconditions a_current_event{.event = true, .current = true};

/// For an admitted visitor's command with an Idempotency-Key. An expired token is accepted, so that a retry still gets
/// the first answer.
constexpr preconditions idempotent_step(domain::limited_call limit) {
  return {.event = true, .token = token_need::admission, .may_be_expired = true, .limit = limit};
}

/// Fails the call, in a function whose empty result means that the call was answered.
inline std::nullopt_t reject(bridge& b, const call_ptr& c, const error& why) {
  b.fail(c, why);
  return std::nullopt;
}

/// Reads a JSON body with `fields`, and refuses unknown members. False: the call was answered.
bool read_body(bridge& b, const call_ptr& c, bool may_be_absent,
               const std::function<void(json::object_reader&)>& fields);

/// The hold in the second path parameter, if it is one of c.event.
result<hold_id> hold_in_path(const call& c);

/// The event in the path.
inline entity_at<entity_kind::event> event_of(const call_ptr& c) {
  return entity_ref::of_event(c->event->number());
}

/// The session of the visitor whom the call's token names.
inline entity_at<entity_kind::session> session_of(const call_ptr& c) {
  return entity_ref::of_session(c->who.event, c->who.user);
}

/// Records an operator's action in the cluster's audit, then calls `then`, even if recording failed.
void note(bridge& b, const call_ptr& c, const std::string& what, const std::string& subject, const std::string& detail,
          std::function<void()> then);

/// Who joins a line, with whom, and for what.
struct joiner {
  std::string user;
  std::vector<std::string> party;
  std::string intent; // JSON
  std::string access_code;
  std::vector<std::string> groups; // by the claims of the signed identity
  bool claims_turn = false;        // claim the turn within the join, if it has come
  auth::login_ref login = {};
  std::vector<domain::claim_value> claims = {}; // for reports
};

/// The row of queue_routes that needs a file of its own, and two of its parts.
void join(bridge& b, const call_ptr& c);
void propose_join(bridge& b, const call_ptr& c, const joiner& j, rpc::requester::on_reply done);
std::string queue_token(bridge& b, const call_ptr& c, const joiner& j, ticket_number ticket);
/// Answers 204, or with the refusal.
void answer_done(bridge& b, const call_ptr& c, const domain::reply& reply);

} // namespace sluice::http::routes
