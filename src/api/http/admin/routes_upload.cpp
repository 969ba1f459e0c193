// The route that converts the text of an event file, for clients that cannot read YAML.
#include "api/http/admin/event_upload.hpp"
#include "api/http/downloads.hpp"
#include "api/http/routes.hpp"
#include "base/crypto/crypto.hpp"

namespace sluice::http::routes {

namespace {

uploaded_files read_uploaded_files(json::object_reader& r) {
  uploaded_files files;
  const auto* given = r.take("files", json::document::kind::object);
  for (std::size_t i = 0; given != nullptr && i < given->fields.size(); ++i) {
    const auto& [name, value] = given->fields[i];
    auto bytes = value.is == json::document::kind::string ? crypto::from_base64url(value.text) : std::nullopt;
    if (!bytes) {
      r.fail("files", "must give the content of each file in base64url, without padding");
      break;
    }
    files.emplace(name, std::move(*bytes));
  }
  return files;
}

std::string converted_json(const converted_file& file) {
  std::string text;
  json::json_writer w{text};
  w.begin_object().field("id", file.id).field("isSeries", file.is_series).field("json", file.json);
  w.key("warnings").begin_array();
  for (const auto& doubt : file.doubts)
    w.begin_object().field("pointer", doubt.pointer).field("detail", doubt.detail).end_object();
  w.end_array().end_object();
  return text;
}

void convert_event_file(bridge& b, const call_ptr& c) {
  auto body = json_body(c->req, b.limits());
  if (!body)
    return b.fail(c, body.why());
  std::string name;
  std::string text;
  auto mistakes = std::make_shared<std::vector<json::document_error>>();
  json::object_reader r{*body, "", *mistakes};
  auto others = read_uploaded_files(r);
  r.read("name", name).read("text", text, true).finish();
  if (!b.accept(c, *mistakes))
    return;
  auto convert = [name = std::move(name), text = std::move(text), others = std::move(others), mistakes] {
    return converted_json(convert_event_text(name, text, *mistakes, others));
  };
  work_on_file(b, c, std::move(convert), [&b, c, mistakes](std::string& converted) {
    if (b.accept(c, *mistakes))
      b.answer_json(c, 200, std::move(converted));
  });
}

} // namespace

std::vector<route> upload_routes() {
  return {{net::method::post, "/admin/v1/event-files/convert", body_kind::file, domain::key_role::viewer,
           convert_event_file, within_scope}};
}

} // namespace sluice::http::routes
