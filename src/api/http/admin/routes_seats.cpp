// Admin routes that list, release and withhold seats kept off sale.
#include "api/http/admin/admin_calls.hpp"
#include "base/core/text/text_id.hpp"
#include "platform/rpc/request_id.hpp"
#include "platform/views/json/hall_view.hpp"

#include <boost/asio/post.hpp>

namespace sluice::http::routes {

namespace {

void list_off_sale(bridge& b, const call_ptr& c) {
  b.answer_json(c, 200, views::off_sale_json(*c->event, *c->plan));
}

/// Empty: the call was answered.
std::optional<domain::set_off_sale> off_sale_command(bridge& b, const call_ptr& c, bool off_sale) {
  auto body = json_body(c->req, b.limits());
  if (!body)
    return reject(b, c, body.why());
  domain::set_off_sale command{off_sale, {}, {}, c->key_name, rpc::new_request_id()};
  std::vector<json::document_error> mistakes;
  json::object_reader r{*body, "", mistakes};
  r.read("group", command.group);
  if (!command.group.empty() && !is_valid_name(command.group))
    r.fail("group", "must be the id of an offSale group of the event file");
  if (const auto* seats = r.take("seats", json::document::kind::array))
    for (const auto& seat : seats->items) {
      if (seat.is != json::document::kind::string || !is_valid_name(seat.text)) {
        r.fail("seats", "must be an array of seat ids");
        break;
      }
      command.seats.push_back(seat.text);
    }
  r.finish();
  if (mistakes.empty() && command.seats.empty() && command.group.empty())
    r.fail("seats", "name seats, a group, or both", errc::missing_field);
  if (!b.accept(c, mistakes) || !b.is_active(c, domain::set_off_sale::level()))
    return std::nullopt;
  return command;
}

template <bool OffSale>
void change_off_sale(bridge& b, const call_ptr& c) {
  auto command = off_sale_command(b, c, OffSale);
  if (!command)
    return;
  b.partitions().propose(event_of(c), *command, [&b, c](const domain::reply& reply, log_index) {
    if (const auto* why = std::get_if<domain::refusal>(&reply))
      return b.fail(c, *why);
    const auto& e = std::get<domain::event_reply>(reply);
    std::string text;
    json::json_writer w{text};
    w.begin_object().field("id", c->parameters.front()).field("number", e.number.value).field("revision", e.revision);
    w.field("changed", e.changed).end_object();
    auto tell = [&b, c, text] { b.answer_json(c, 200, text); };
    b.services().node.cluster->spread(c->parameters.front(), e.revision, [&b, tell] { asio::post(b.context(), tell); });
  });
}

} // namespace

std::vector<route> seat_routes() {
  using enum boost::beast::http::verb;
  using kind = body_kind;
  constexpr auto viewer = domain::key_role::viewer;
  constexpr auto operator_ = domain::key_role::operator_;
  return {
      {get, "/admin/v1/events/{event}/seats/off-sale", kind::none, viewer, list_off_sale, an_event},
      {post, "/admin/v1/events/{event}/seats/release", kind::json, operator_, change_off_sale<false>, an_event},
      {post, "/admin/v1/events/{event}/seats/withhold", kind::json, operator_, change_off_sale<true>, an_event},
  };
}

} // namespace sluice::http::routes
