// The route that converts the text of an event file, for clients that cannot read YAML.
#include "api/http/admin/event_upload.hpp"
#include "api/http/routes.hpp"

namespace sluice::http::routes {

namespace {

void convert_event_file(bridge& b, const call_ptr& c) {
  auto body = json_body(c->req, b.limits());
  if (!body)
    return b.fail(c, body.why());
  std::string name;
  std::string text;
  std::vector<json::document_error> mistakes;
  json::object_reader{*body, "", mistakes}.read("name", name).read("text", text, true).finish();
  if (!b.accept(c, mistakes))
    return;
  auto file = convert_event_text(name, std::move(text), mistakes);
  if (!b.accept(c, mistakes))
    return;
  std::string answer;
  json::json_writer w{answer};
  w.begin_object().field("id", file.id).field("isSeries", file.is_series).field("json", file.json);
  w.key("warnings").begin_array();
  for (const auto& doubt : file.doubts)
    w.begin_object().field("pointer", doubt.pointer).field("detail", doubt.detail).end_object();
  w.end_array().end_object();
  b.answer_json(c, 200, std::move(answer));
}

} // namespace

std::vector<route> upload_routes() {
  return {{net::method::post, "/admin/v1/event-files/convert", body_kind::file, domain::key_role::viewer,
           convert_event_file}};
}

} // namespace sluice::http::routes
