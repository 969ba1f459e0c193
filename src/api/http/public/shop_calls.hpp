// What the routes of a shop with external checkout share.
#pragma once

#include "api/http/routes.hpp"
#include "platform/views/json/wanted_items.hpp"

namespace sluice::http::routes {

using shop_session = entity_at<entity_kind::session>;

/// Whether the event uses external checkout. If not, the call is answered.
bool has_external_checkout(bridge& b, const call_ptr& c);

void read_order_id(json::object_reader& r, std::string& order_id);
/// Reads `seats`, or `area` and `quantity`, from a body that has other fields too. Empty if it has none of them.
result<std::vector<domain::wanted_part>> read_order_parts(const views::plan_view& plan, const json::document& body,
                                                          json::object_reader& r,
                                                          std::vector<json::document_error>& mistakes,
                                                          views::removed_areas removed = {});

/// Answers with the reservation and its buyer, or with the refusal.
void answer_shop(bridge& b, const call_ptr& c, const std::string& user, const domain::reply& reply);

template <class Command>
void propose_for_shop(bridge& b, const call_ptr& c, const shop_session& session, const Command& command) {
  b.partitions().propose(session, command, [&b, c, user = session.user](const domain::reply& reply, log_index) {
    answer_shop(b, c, user, reply);
  });
}

/// POST /api/v1/events/{event}/orders
void resend_order(bridge& b, const call_ptr& c);
/// An exchange that is repeated after that call has changed the order would happen twice. It gets 404, which shops ignore.
void unless_resent(bridge& b, const call_ptr& c, const reservation_id& id, const std::function<void()>& go_on);

} // namespace sluice::http::routes
