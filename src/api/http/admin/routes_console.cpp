// The console: its page, the runbook, and its sessions. Only signing out writes to the replicated log.
#include "api/http/content_coding.hpp"
#include "api/http/feed_calls.hpp"
#include "api/http/login/buyer_login.hpp"
#include "api/http/login/provider_logout.hpp"
#include "api/http/pages.hpp"
#include "api/http/routes.hpp"
#include "base/json/times.hpp"
#include "domain/catalogue/catalogue.hpp"

#include <algorithm>

namespace sluice::http::routes {

namespace {

/// Unlike the buyer's pages, these may load no script or style at all: a site on the same origin could supply them.
std::string console_policy(const embedded_file& file) {
  std::string policy =
      "default-src 'none'; img-src 'self' data:; connect-src 'self'; base-uri 'none'; form-action 'none'; "
      "frame-ancestors 'none'; require-trusted-types-for 'script'; style-src";
  policy.append(file.style_hashes);
  if (!file.script_hashes.empty())
    policy.append("; script-src").append(file.script_hashes);
  return policy;
}

/// With no-store, which keeps a page that shows customers out of the cache of the Back button.
void answer_admin_page(bridge& b, const call_ptr& c, std::string_view name) {
  auto files = embedded_files();
  const auto& file = *std::ranges::find(files, name, &embedded_file::name);
  auto coding = best_coding(c->req.accept_encoding);
  net::response r;
  r.content_type = file.content_type;
  r.field("Content-Security-Policy", console_policy(file)).field("Cross-Origin-Opener-Policy", "same-origin");
  r.field("X-Content-Type-Options", "nosniff").field("Referrer-Policy", "same-origin");
  set_content(r, file, variable_part(file, b.services().node.is_test && name == "admin-console.html"), coding);
  b.answer(c, std::move(r));
}

void console_page(bridge& b, const call_ptr& c) {
  answer_admin_page(b, c, "admin-console.html");
}

void runbook_page(bridge& b, const call_ptr& c) {
  answer_admin_page(b, c, "admin-runbook.html");
}

void redirect_to_console(bridge& b, const call_ptr& c) {
  net::response r;
  r.status = 303;
  r.field("Location", "../admin");
  b.answer(c, std::move(r));
}

/// Without Path, the browser limits the cookie to the request's folder, /admin/v1, also behind a proxy that adds a prefix.
/// Origin tells of a proxy that terminates TLS.
std::string session_cookie(const net::request& r, std::string_view csrf_token, const std::string& value,
                           milliseconds life) {
  bool is_https = r.secure || r.origin.starts_with("https://");
  return auth::session_cookie_name(csrf_token) + '=' + value +
         "; Max-Age=" + std::to_string(life / std::chrono::seconds{1}) + "; HttpOnly; SameSite=Strict" +
         (is_https ? "; Secure" : "");
}

void write_principal(json::json_writer& w, const call& c) {
  w.begin_object().field("name", c.key_name).field("role", word_of(c.role));
  if (!c.scope.is_limited())
    return;
  write_texts(w, "events", c.scope.events);
  write_texts(w, "series", c.scope.series);
}

void show_session(bridge& b, const call_ptr& c) {
  std::string text;
  json::json_writer w{text};
  write_principal(w, *c);
  if (auto session = b.auth().session_of(c->req))
    w.field("expiresAt", json::to_text(session->expires));
  w.end_object();
  b.answer_json(c, 200, std::move(text));
}

void begin_or_renew_session(bridge& b, const call_ptr& c) {
  if (!b.has_secrets(c))
    return;
  auto now = b.clock().wall();
  auto session = b.auth().session_of(c->req);
  if (session) {
    session->renew(now);
  } else {
    auto who = b.auth().principal_of(c->req, domain::key_role::viewer);
    if (!who)
      return b.fail(c, who.why());
    session = auth::admin_session::begin(*who->best(), now);
  }
  net::response r;
  r.field("Set-Cookie", session_cookie(c->req, session->csrf_token, b.auth().sessions().cookie_value(*session),
                                       session->expires - now));
  if (!c->req.cookie_named(authenticator::staff_login_cookie).empty())
    r.field("Set-Cookie", std::string{authenticator::staff_login_cookie} + "=; Max-Age=0; Path=/admin/v1/session");
  json::json_writer w{r.body};
  write_principal(w, *c);
  if (auto login = b.auth().login_of(*session))
    w.field("login", login->provider);
  if (auto url = public_url_of(b); !url.empty())
    w.field("publicUrl", url);
  w.field("expiresAt", json::to_text(session->expires)).field("csrfToken", session->csrf_token).end_object();
  b.answer(c, std::move(r));
}

/// The cookie goes even if the log cannot be reached.
void end_session(bridge& b, const call_ptr& c) {
  c->extra_fields += "Set-Cookie: " + session_cookie(c->req, c->req.csrf_token, {}, {}) + "\r\n";
  auto session = b.auth().session_of(c->req);
  if (!session)
    return answer_done(b, c, domain::done{});
  auto login = b.auth().login_of(*session);
  if (const auto* client = login ? login_client(b, login->provider) : nullptr)
    c->extra_fields += "Set-Cookie: " + site_cookies{client->settings().console_url}.mark_signed_out() + "\r\n";
  auto ended = login ? login->ref : session->ref();
  b.partitions().propose(entity_ref::of_catalogue(),
                         domain::sign_out{{{ended.id, ended.expires, b.auth().logins().person_of(c->key_name)}}},
                         [&b, c, name = login ? login->provider : ""](const domain::reply& reply, log_index) {
                           answer_sign_out(b, c, name, reply);
                         });
}

} // namespace

std::vector<route> console_routes() {
  using enum boost::beast::http::verb;
  using kind = body_kind;
  constexpr auto viewer = domain::key_role::viewer;
  return {
      {get, "/admin", kind::none, {}, console_page},
      {get, "/admin/", kind::none, {}, redirect_to_console},
      {get, "/admin/runbook", kind::none, {}, runbook_page},
      {get, "/admin/v1/session", kind::none, viewer, show_session, within_scope},
      {post, "/admin/v1/session", kind::none, viewer, begin_or_renew_session, within_scope},
      {delete_, "/admin/v1/session", kind::none, viewer, end_session, within_scope},
  };
}

} // namespace sluice::http::routes
