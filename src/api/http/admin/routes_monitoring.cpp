// Alerts and the log level. These routes write nothing to the replicated log, so they work without a majority.
#include "api/http/admin/admin_calls.hpp"

namespace sluice::http::routes {

namespace {

void list_alerts(bridge& b, const call_ptr& c) {
  b.answer_json(c, 200, b.services().node.alerts->describe());
}

void send_test_alert(bridge& b, const call_ptr& c) {
  auto body = optional_json_body(c->req, b.limits());
  if (!body)
    return b.fail(c, body.why());
  std::vector<json::document_error> mistakes;
  json::object_reader{*body, "", mistakes}.finish();
  if (b.accept(c, mistakes))
    b.services().node.alerts->send_test(c->key_name, answer_from_elsewhere(b, c));
}

void list_log_levels(bridge& b, const call_ptr& c) {
  b.services().node.log_levels->list(answer_from_elsewhere(b, c));
}

void set_log_level(bridge& b, const call_ptr& c) {
  constexpr std::int64_t week = 604'800;
  auto body = json_body(c->req, b.limits());
  if (!body)
    return b.fail(c, body.why());
  std::string level;
  std::uint32_t seconds = 0;
  std::vector<json::document_error> mistakes;
  json::object_reader r{*body, "", mistakes};
  r.read("level", level, true).read("durationSeconds", seconds, 1, week);
  if (mistakes.empty() && !rpc::is_log_level(level))
    r.fail("level", R"(must be "trace", "debug", "info", "warn" or "error")");
  r.finish();
  if (b.accept(c, mistakes))
    b.services().node.log_levels->set(level, std::chrono::seconds{seconds}, c->key_name, answer_from_elsewhere(b, c));
}

} // namespace

std::vector<route> monitoring_routes() {
  using enum boost::beast::http::verb;
  using kind = body_kind;
  using role = domain::key_role;
  return {
      {get, "/admin/v1/alerts", kind::none, role::viewer, list_alerts},
      {post, "/admin/v1/alerts/test", kind::optional_json, role::operator_, send_test_alert},
      {get, "/admin/v1/log-level", kind::none, role::viewer, list_log_levels},
      {put, "/admin/v1/log-level", kind::json, role::admin, set_log_level},
  };
}

} // namespace sluice::http::routes
