#include "api/http/cors.hpp"

#include "api/http/router.hpp"

#include <algorithm>

namespace sluice::http {

namespace {

bool lists_origin(const domain::event_definition& event, const std::string& origin) {
  return std::find(event.origins.begin(), event.origins.end(), origin) != event.origins.end();
}

} // namespace

std::string cors_fields(const domain::event_definition& event, const std::string& origin) {
  if (event.origins.empty())
    return {};
  std::string fields = "Vary: Origin\r\n";
  if (lists_origin(event, origin))
    fields += "Access-Control-Allow-Origin: " + origin +
              "\r\nAccess-Control-Expose-Headers: ETag, Retry-After, RateLimit, RateLimit-Policy, "
              "Preference-Applied, X-Request-ID\r\n";
  if (lists_origin(event, origin) && event.gate != domain::gate_mode::off) // a browser then keeps the gate's cookie
    fields += "Access-Control-Allow-Credentials: true\r\n";
  return fields;
}

std::optional<net::response> cors_preflight(const views::read_models& models, const net::request& r) {
  std::vector<std::string_view> segments;
  split_path(r.path, segments);
  bool names_event = segments.size() > 3 && segments[2] == "events";
  if (segments.size() < 3 || segments[0] != "api" || segments[1] != "v1")
    return std::nullopt;
  auto may_call = [&](const std::shared_ptr<views::event_view>& event) {
    auto plan = event ? event->summary() : nullptr;
    return plan && lists_origin(plan->definition(), r.origin);
  };
  auto all = names_event ? std::vector{models.find(segments[3])} : models.all();
  if (std::none_of(all.begin(), all.end(), may_call))
    return std::nullopt;
  net::response allowed;
  allowed.status = 204;
  allowed.field("Access-Control-Allow-Origin", r.origin).field("Vary", "Origin");
  allowed.field("Access-Control-Allow-Credentials", "true"); // the response to the request itself decides
  allowed.field("Access-Control-Allow-Methods", "GET, POST, PUT, DELETE").field("Access-Control-Max-Age", "600");
  allowed.field("Access-Control-Allow-Headers", "Authorization, Content-Type, Idempotency-Key, If-None-Match, Prefer, "
                                                "X-Challenge, X-Device, X-Queue-Token, X-Request-ID, X-User-Token");
  return allowed;
}

} // namespace sluice::http
