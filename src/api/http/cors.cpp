#include "api/http/cors.hpp"

#include "api/http/router.hpp"

#include <algorithm>

namespace sluice::http {

namespace {

bool is_open_to_origins(std::string_view path) {
  return path.starts_with("/api/v1/") || path == "/readyz" || path == "/.well-known/jwks.json";
}

bool origin_may_call(const origin_index& origins, const views::plan_view* event, const net::request& r) {
  return is_open_to_origins(r.path) &&
         (event != nullptr ? lists_origin(event->definition(), r.origin) : is_from_listed_origin(origins, r));
}

/// The credentials are the cookies of a gate and of a login.
std::string permission_for(const std::string& origin) {
  return "Vary: Origin\r\nAccess-Control-Allow-Origin: " + origin + "\r\nAccess-Control-Allow-Credentials: true\r\n";
}

} // namespace

bool lists_origin(const domain::event_definition& event, std::string_view origin) {
  return std::ranges::find(event.origins, origin) != event.origins.end();
}

bool is_from_listed_origin(const origin_index& origins, const net::request& r) {
  bool is_own = r.fetch_site.empty() ? r.origin.ends_with("://" + r.host) : r.fetch_site == "same-origin";
  return !is_own && origins.lists(r.origin);
}

std::string cors_fields(const origin_index& origins, const views::plan_view* event, const net::request& r) {
  if (origin_may_call(origins, event, r))
    return permission_for(r.origin) +
           "Access-Control-Expose-Headers: Age, Content-Disposition, Date, ETag, Location, "
           "Preference-Applied, RateLimit, RateLimit-Policy, Retry-After, X-Request-ID, X-Stale\r\n";
  bool may_vary = is_open_to_origins(r.path) && (event == nullptr || !event->definition().origins.empty());
  return may_vary ? "Vary: Origin\r\n" : "";
}

std::optional<net::response> cors_preflight(const views::read_models& models, const origin_index& origins,
                                            const net::request& r) {
  std::vector<std::string_view> segments;
  split_path(r.path, segments);
  auto event = segments.size() > 3 && segments[2] == "events" ? models.find(segments[3]) : nullptr;
  auto plan = event ? event->summary() : nullptr;
  if (!origin_may_call(origins, plan.get(), r))
    return std::nullopt;
  net::response allowed;
  allowed.status = 204;
  allowed.fields = permission_for(r.origin);
  allowed.field("Access-Control-Allow-Methods", "GET, POST, PUT, DELETE").field("Access-Control-Max-Age", "600");
  allowed.field("Access-Control-Allow-Headers",
                "Authorization, Cache-Control, Content-Type, Idempotency-Key, If-None-Match, Last-Event-ID, Prefer, "
                "X-Challenge, X-CSRF-Token, X-Device, X-Queue-Token, X-Request-ID, X-User-Token");
  return allowed;
}

} // namespace sluice::http
