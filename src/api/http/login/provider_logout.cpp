#include "api/http/login/provider_logout.hpp"

#include "api/http/routes.hpp"
#include "services/login/oidc_client.hpp"

namespace sluice::http {

namespace {

constexpr std::string_view id_token_cookie_name = "sluice_id_token";

} // namespace

std::string id_token_cookie(const login::provider_settings& provider, bool is_staff, std::string_view id_token) {
  const auto& site = is_staff ? provider.console_url : provider.public_url;
  return std::string{id_token_cookie_name}.append("=").append(id_token) + (id_token.empty() ? "; Max-Age=0" : "") +
         (is_staff ? "; Path=/admin/v1/session" : "; Path=/api/v1/me/sign-out") + "; HttpOnly; SameSite=Strict" +
         (site.starts_with("https:") ? "; Secure" : "");
}

void answer_sign_out(bridge& b, const call_ptr& c, const std::string& login, const domain::reply& reply) {
  auto* client = login_client(b, login);
  if (client != nullptr)
    c->extra_fields +=
        "Set-Cookie: " + id_token_cookie(client->settings(), c->req.path.starts_with("/admin/"), {}) + "\r\n";
  if (client == nullptr || c->req.parameter("provider") != "true" || std::holds_alternative<domain::refusal>(reply))
    return routes::answer_done(b, c, reply);
  // The callback moves the call, which must end on the bridge's thread.
  client->with_metadata([&b, held = c, client](const result<login::provider_metadata>& metadata) mutable {
    asio::post(b.context(), [&b, own = std::move(held), client, metadata] {
      auto url =
          metadata ? login::logout_url(client->settings(), *metadata, own->req.cookie_named(id_token_cookie_name)) : "";
      if (url.empty())
        return routes::answer_done(b, own, domain::done{});
      std::string text;
      json::json_writer{text}.begin_object().field("logoutUrl", url).end_object();
      b.answer_json(own, 200, std::move(text));
    });
  });
}

} // namespace sluice::http
