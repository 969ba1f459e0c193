// Admin routes that list, release and withhold seats kept off sale.
#include "api/http/admin/admin_calls.hpp"
#include "api/http/requests/change_request.hpp"
#include "base/core/text/text_id.hpp"
#include "base/crypto/crypto.hpp"
#include "platform/rpc/request_id.hpp"
#include "platform/views/json/hall_view.hpp"
#include "platform/views/json/returned_items.hpp"

#include <boost/asio/post.hpp>

namespace sluice::http::routes {

namespace {

void list_off_sale(bridge& b, const call_ptr& c) {
  b.answer_json(c, 200, views::off_sale_json(*c->event, *c->plan));
}

std::vector<domain::area_places> read_places(json::object_reader& r, std::vector<json::document_error>& mistakes) {
  constexpr std::size_t areas_max = 100;
  std::vector<domain::area_places> places;
  const auto* given = r.take("places", json::document::kind::array);
  if (given != nullptr && given->items.size() > areas_max)
    r.fail("places", "must name at most 100 areas");
  else if (given != nullptr)
    for (const auto& item : given->items) {
      json::object_reader of_area{item, "/places/" + std::to_string(places.size()), mistakes};
      auto& [area, quantity] = places.emplace_back();
      of_area.read("area", area, true).read("quantity", quantity, 1, 1'000'000'000, true).finish();
    }
  return places;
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
    for (const auto& given : seats->items) {
      const auto& seat = views::seat_id_in(given);
      if (seat.is != json::document::kind::string || !is_valid_name(seat.text)) {
        r.fail("seats", "must be an array of seat ids");
        break;
      }
      command.seats.push_back(seat.text);
    }
  command.places = read_places(r, mistakes);
  command.reason = read_reason(r, false);
  r.finish();
  if (mistakes.empty() && command.seats.empty() && command.group.empty() && command.places.empty())
    r.fail("seats", "name seats, a group or places", errc::missing_field);
  // Places are counted, so a repeat would withhold more of them.
  if (auto key = idempotency_key(c->req); key && !command.places.empty())
    command.request_id =
        crypto::sha256_hex(*key + '\n' + std::string{c->req.path} + '\n' + json::canonical_json(*body)).substr(0, 32);
  if (!b.accept(c, mistakes))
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
  constexpr auto clerk = domain::key_role::clerk;
  return {
      {get, "/admin/v1/events/{event}/seats/off-sale", kind::none, viewer, list_off_sale, an_event},
      {post, "/admin/v1/events/{event}/seats/release", kind::json, clerk, change_off_sale<false>, an_event},
      {post, "/admin/v1/events/{event}/seats/withhold", kind::json, clerk, change_off_sale<true>, an_event},
  };
}

} // namespace sluice::http::routes
