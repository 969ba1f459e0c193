#include "api/http/public/shop_calls.hpp"

#include "platform/views/json/returned_items.hpp"
#include "platform/views/json/views.hpp"
#include "platform/views/json/wanted_parts.hpp"

#include <algorithm>

namespace sluice::http::routes {

bool has_external_checkout(bridge& b, const call_ptr& c) {
  if (c->plan->definition().pays_externally())
    return true;
  b.fail(c, errc::method_not_accepted, "the event does not use external checkout; set `payment: external` in its file");
  return false;
}

void read_order_id(json::object_reader& r, std::string& order_id) {
  const auto* given = r.take("orderId", json::document::kind::string, true);
  if (given == nullptr)
    return;
  order_id = given->text;
  if (!domain::is_valid_order_id(order_id))
    r.fail("orderId", domain::order_id_rule);
}

result<std::vector<domain::wanted_part>> read_order_parts(const views::plan_view& plan, const json::document& body,
                                                          json::object_reader& r,
                                                          std::vector<json::document_error>& mistakes,
                                                          views::removed_areas removed) {
  auto selection = views::in_request_form(body);
  constexpr std::string_view names[] = {"seats", "area", "quantity", "items"};
  for (auto name : names)
    r.take(name);
  std::erase_if(selection.fields, [&](const auto& f) { return std::ranges::find(names, f.name) == std::end(names); });
  if (selection.fields.empty())
    return std::vector<domain::wanted_part>{};
  return views::wanted_parts(plan, selection, mistakes, removed);
}

void answer_shop(bridge& b, const call_ptr& c, const std::string& user, const domain::reply& reply) {
  const auto* r = std::get_if<domain::reservation_reply>(&reply);
  if (r == nullptr)
    return answer_done(b, c, reply);
  auto plan = c->event->plan();
  std::string text;
  json::json_writer w{text};
  w.begin_object();
  views::write_reservation_fields(w, plan ? *plan : *c->plan, *r, views::detail_level::buyers);
  if (!domain::is_restored_owner(user))
    w.field("userId", user);
  w.end_object();
  b.answer_json(c, 200, std::move(text));
}

} // namespace sluice::http::routes
