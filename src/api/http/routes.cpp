// The route table: each routes_*.cpp lists its own rows beside their handlers.
#include "api/http/routes.hpp"

namespace sluice::http {

const std::vector<route>& all_routes() {
  static const std::vector<route> all = [] {
    std::vector<route> rows;
    for (auto group :
         {routes::queue_routes,        routes::order_routes,    routes::gate_routes,       routes::stock_routes,
          routes::asset_routes,        routes::hold_routes,     routes::payment_routes,    routes::purchase_routes,
          routes::provider_routes,     routes::checkout_routes, routes::refund_routes,     routes::exchange_routes,
          routes::waiting_list_routes, routes::ticket_routes,   routes::door_routes,       routes::account_routes,
          routes::sale_routes,         routes::event_routes,    routes::series_routes,     routes::seat_routes,
          routes::box_office_routes,   routes::table_routes,    routes::message_routes,    routes::report_routes,
          routes::customer_routes,     routes::key_routes,      routes::console_routes,    routes::upload_routes,
          routes::analytics_routes,    routes::inspect_routes,  routes::cluster_routes,    routes::backup_routes,
          routes::monitoring_routes,   routes::node_routes,     routes::edge_routes,       routes::plain_routes,
          routes::feed_routes,         routes::consumer_routes, routes::letter_routes,     routes::erasure_routes,
          routes::sign_in_routes,      routes::me_routes,       routes::my_booking_routes, routes::group_routes,
          routes::client_routes}) {
      auto more = group();
      rows.insert(rows.end(), more.begin(), more.end());
    }
    return rows;
  }();
  return all;
}

bool routes::read_body(bridge& b, const call_ptr& c, bool may_be_absent,
                       const std::function<void(json::object_reader&)>& fields) {
  auto body = may_be_absent ? optional_json_body(c->req, b.limits()) : json_body(c->req, b.limits());
  if (!body) {
    b.fail(c, body.why());
    return false;
  }
  std::vector<json::document_error> mistakes;
  json::object_reader r{*body, "", mistakes};
  fields(r);
  r.finish();
  return b.accept(c, mistakes);
}

void routes::answer_done(bridge& b, const call_ptr& c, const domain::reply& reply) {
  if (const auto* why = std::get_if<domain::refusal>(&reply))
    return b.fail(c, *why);
  net::response r;
  r.status = 204;
  b.answer(c, std::move(r));
}

} // namespace sluice::http
