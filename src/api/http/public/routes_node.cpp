// The node itself: health, metrics, the OpenAPI document, public token keys, and the web page.
#include "api/http/content_coding.hpp"
#include "api/http/description/api_description.hpp"
#include "api/http/pages.hpp"
#include "api/http/public/page_languages.hpp"
#include "api/http/public/shared_answers.hpp"
#include "api/http/routes.hpp"
#include "base/core/hash/hash.hpp"
#include "base/json/times.hpp"
#include "base/net/way_back.hpp"
#include "platform/diagnosis/finding_json.hpp"

#include <algorithm>

namespace sluice::http::routes {

namespace {

/// Inline scripts and styles are allowed only by the hashes of those that the file was built with.
std::string security_policy(bridge& b, const embedded_file& file) {
  const auto& provider = b.services().abuse.provider;
  std::string others{provider ? abuse::challenge_provider::sources(provider->how().name) : ""};
  std::string policy =
      "default-src 'none'; img-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";
  policy.append("; script-src 'self'").append(others).append(file.script_hashes);
  policy.append("; style-src 'self'").append(others).append(file.style_hashes);
  policy.append("; connect-src 'self'").append(others);
  if (!others.empty())
    policy.append("; frame-src").append(others);
  return policy;
}

std::string_view cache_control_of(std::string_view name) {
  if (name.starts_with("purchase-")) // named after its content
    return "max-age=31536000, immutable";
  if (name ==
      "index.html") // a CDN takes the crowd; after an upgrade, its copy names a bundle that is gone for 5 s at most
    return "max-age=0, s-maxage=5";
  return name == "icon.svg" ? "max-age=3600" : "no-cache"; // every page asks for the icon twice
}

void answer_file(bridge& b, const call_ptr& c, std::string_view name) {
  auto files = embedded_files();
  auto file = std::find_if(files.begin(), files.end(), [name](const auto& f) { return f.name == name; });
  if (file == files.end() || name.starts_with(admin_file_prefix))
    return b.fail(c, errc::not_found, "there is nothing at this path");
  // A gate's waiting page stands in for a page of the site: neither a search engine nor a cache may keep it.
  bool is_waiting_page = name == "index.html" &&
                         (!net::own_parameter(c->req.query, "event").empty() || !net::way_back(c->req.query).empty());
  auto coding = best_coding(c->req.accept_encoding);
  bool is_test = b.services().node.is_test && (name == "index.html" || name == "door.html");
  auto rest = variable_part(*file, is_test);
  if (rest.starts_with(fallback_start))
    rest.insert(fallback_start.size(), fallback_card(b, *c, !is_waiting_page));
  auto etag = std::string{"\""}
                  .append(file->digest)
                  .append(is_waiting_page || is_test ? std::to_string(hash_of(rest)) : "")
                  .append(coding_name(coding))
                  .append("\"");
  net::response r;
  r.content_type = file->content_type;
  r.cacheable = !is_waiting_page;
  if (is_waiting_page)
    r.field("X-Robots-Tag", "noindex");
  else
    r.field("Cache-Control", cache_control_of(name));
  r.field("ETag", etag).field("Vary", "Accept-Encoding");
  r.field("X-Content-Type-Options", "nosniff").field("Referrer-Policy", "no-referrer");
  if (name == "embed.js" || name == "client.js" || name == "work.js" || name == "widget.js") // for other sites
    r.field("Cross-Origin-Resource-Policy", "cross-origin").field("Access-Control-Allow-Origin", "*");
  if (name == "offline.js") // it serves the page, which is one folder up
    r.field("Service-Worker-Allowed", "../");
  r.field("Content-Security-Policy", security_policy(b, *file));
  if (net::names_tag(c->req.if_none_match, etag))
    r.status = 304;
  else
    set_content(r, *file, rest, coding);
  b.answer(c, std::move(r));
}

void healthz(bridge& b, const call_ptr& c) {
  b.answer_json(c, 200, R"({"status":"alive"})");
}

void readyz(bridge& b, const call_ptr& c) {
  const auto& health = *b.services().node.health;
  auto found = health.findings(rpc::audience::anyone);
  bool is_ready = std::none_of(found.begin(), found.end(), [](const auto& f) { return f.blocks_readiness; });
  net::response r;
  json::json_writer w{r.body};
  w.begin_object().field("ready", is_ready).key("reasons").begin_array();
  for (const auto& f : found)
    if (f.blocks_readiness)
      w.string(f.message);
  w.end_array().key("warnings").begin_array();
  for (const auto& f : found)
    if (!f.blocks_readiness)
      w.string(diagnosis::public_text(f));
  w.end_array().key("findings").raw(diagnosis::to_json(found));
  if (auto away = health.payments_away_since())
    w.field("paymentProviderAwaySince", json::to_text(*away));
  w.end_object();
  r.status = is_ready ? 200 : 503;
  if (!is_ready)
    r.field("Retry-After", "1");
  b.answer(c, std::move(r));
}

void metrics(bridge& b, const call_ptr& c) {
  auto events = sluice::metrics::event_filter::from(c->req.parameter("events").value_or("all"));
  if (!events)
    return b.fail(c, errc::bad_value, "events must be all, active, none, or event ids separated by commas");
  net::response r;
  r.content_type = "text/plain; version=0.0.4";
  auto who = c->req.authorization.empty() ? error{} : b.auth().principal_of(c->req, domain::key_role::viewer);
  bool has_key = who && !who->scope().is_limited();
  r.body = b.services().node.health->metrics(has_key, *events);
  b.answer(c, std::move(r));
}

void openapi(bridge& b, const call_ptr& c) {
  auto asked = c->req.parameter("operations").value_or("all");
  if (asked != "all" && asked != "shop")
    return b.fail(c, errc::bad_value, "operations must be all or shop");
  auto which = asked == "all" ? described_operations::all : described_operations::shop;
  answer_shared(b, c,
                b.services().responses.get({"/openapi/" + asked, nullptr, [] { return std::string{}; },
                                            [which] { return api_description(all_routes(), which); }}));
}

void docs(bridge& b, const call_ptr& c) {
  answer_file(b, c, "docs.html");
}

void door_page(bridge& b, const call_ptr& c) {
  answer_file(b, c, "door.html");
}

void jwks(bridge& b, const call_ptr& c) {
  auto secrets = b.services().secrets();
  if (!secrets)
    return b.fail(c, errc::node_not_ready, b.services().why_not_ready());
  net::response r;
  r.body = secrets->keys->jwks();
  r.cacheable = true;
  r.field("Cache-Control", "public, max-age=10");
  b.answer(c, std::move(r));
}

/// For pages of other sites.
void embed(bridge& b, const call_ptr& c) {
  answer_file(b, c, "embed.js");
}

void page(bridge& b, const call_ptr& c) {
  if (!c->parameters.empty() && c->parameters.front() == "openapi.json") // the embedded file is incomplete
    return openapi(b, c);
  if (!c->parameters.empty() && c->parameters.front().starts_with(messages_file_prefix))
    return answer_messages(b, c, c->parameters.front());
  answer_file(b, c, c->parameters.empty() ? std::string_view{"index.html"} : std::string_view{c->parameters.front()});
}

} // namespace

std::vector<route> node_routes() {
  using enum boost::beast::http::verb;
  using kind = body_kind;
  return {
      {get, "/healthz", kind::none, {}, healthz}, {get, "/readyz", kind::none, {}, readyz},
      {get, "/metrics", kind::none, {}, metrics}, {get, "/openapi.json", kind::none, {}, openapi},
      {get, "/embed.js", kind::none, {}, embed},  {get, "/docs", kind::none, {}, docs},
      {get, "/door", kind::none, {}, door_page},  {get, "/.well-known/jwks.json", kind::none, {}, jwks},
      {get, "/", kind::none, {}, page},           {get, "/pages/{file}", kind::none, {}, page},
  };
}

} // namespace sluice::http::routes
