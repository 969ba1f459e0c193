#include "api/gate/access/node_replies.hpp"

#include "base/json/document.hpp"

namespace sluice::gate {

namespace {

node_reply reply_to_check(const said& response) {
  auto status = response.result_int();
  if (status == 204)
    return node_reply::admitted;
  if (status == 401)
    return response.count("X-Gate-Unattended") > 0 ? node_reply::unattended : node_reply::no_place;
  if (status == 404)
    return node_reply::no_event;
  if (status != 403)
    return status < 400 || status == 503 ? node_reply::busy : node_reply::refused;
  auto code = text_in(response, "code");
  return code == "CLIENT_BLOCKED" ? node_reply::blocked
         : code == "FORBIDDEN"    ? node_reply::overshared
                                  : node_reply::waiting;
}

node_reply reply_to_join(const said& response) {
  if (response.result_int() >= 400)
    return node_reply::refused; // closed, sold out, a challenge, or only servers may join
  return text_in(response, "token").empty() ? node_reply::busy : node_reply::waiting;
}

node_reply reply_to_claim(const said& response) {
  auto status = response.result_int();
  if (status < 400)
    return status == 200 ? node_reply::admitted : status == 202 ? node_reply::waiting : node_reply::busy;
  if (status == 401 || status == 404 || status == 410)
    return node_reply::no_place;
  return text_in(response, "code") == "EVENT_NOT_OPEN" ? node_reply::postponed : node_reply::refused;
}

} // namespace

std::string text_in(const said& response, std::string_view name) {
  auto parsed = json::parse_json(response.body());
  const auto* found = parsed ? parsed->find(name) : nullptr;
  return found != nullptr && found->is == json::document::kind::string ? found->text : std::string{};
}

std::uint64_t number_in(const said& response, std::string_view name) {
  auto parsed = json::parse_json(response.body());
  const auto* found = parsed ? parsed->find(name) : nullptr;
  bool is_number = found != nullptr && found->is == json::document::kind::integer;
  return is_number ? static_cast<std::uint64_t>(found->integer) : 0;
}

node_reply reply_to(access_step call, const std::optional<said>& response) {
  if (!response)
    return node_reply::unreachable;
  if (call == access_step::join)
    return reply_to_join(*response);
  if (call == access_step::claim)
    return reply_to_claim(*response);
  // These nodes do not know who is inside. Any other 503 comes from one that is only too busy to say.
  auto code = response->result_int() == 503 ? text_in(*response, "code") : std::string{};
  return code == "NODE_NOT_READY" || code == "SHUTTING_DOWN" ? node_reply::unreachable : reply_to_check(*response);
}

} // namespace sluice::gate
