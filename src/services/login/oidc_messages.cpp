#include "services/login/oidc_messages.hpp"

#include "base/core/hash/sha256.hpp"
#include "base/core/text/ascii.hpp"
#include "base/core/text/letters.hpp"
#include "base/core/text/percent_encoding.hpp"
#include "base/core/text/text_id.hpp"
#include "base/core/text/web_address.hpp"
#include "base/net/client_address.hpp"
#include "domain/model/payment/payment_types.hpp"

#include <algorithm>

namespace sluice::login {

namespace {

using json_kind = json::document::kind;
using form_fields = std::initializer_list<std::pair<std::string_view, std::string_view>>;

constexpr auto unavailable = errc::identity_provider_unavailable;
constexpr auto refused = errc::token_invalid;
constexpr std::string_view google_issuer = "https://accounts.google.com";

void append_form(std::string& to, form_fields fields) {
  for (const auto& [name, value] : fields)
    to.append(to.empty() || to.ends_with('?') ? "" : "&").append(name).append("=").append(percent_encoded(value));
}

std::string with_query(const std::string& url) {
  return url.find('?') == std::string::npos ? url + '?' : url;
}

bool lists(const json::document* list, std::string_view text) {
  return list != nullptr && std::ranges::find(list->items, text, &json::document::text) != list->items.end();
}

result<json::document> object_in(const net::http_response& response, std::string_view what) {
  auto body = body_of(response, what);
  if (!body)
    return body.why();
  auto parsed = json::parse_json(*body);
  if (!parsed || parsed->is != json_kind::object)
    return {unavailable, std::string{what} + " does not answer with a JSON object"};
  return parsed;
}

bool is_header_value(std::string_view text) {
  return std::ranges::all_of(text, [](char c) { return c >= ' ' && c < 0x7F; });
}

} // namespace

bool is_protected_url(std::string_view url) {
  auto address = web_address::from(url.substr(0, url.find('?')));
  if (!address || !is_header_value(url) || url.find_first_of(" #") != std::string_view::npos)
    return false;
  auto ip = net::client_address::from(address->at.host);
  return address->is_secure || (ip ? ip->is_loopback() : ascii_lower_case(address->at.host) == "localhost");
}

result<std::string> body_of(const net::http_response& response, std::string_view what) {
  if (response.error != net::http_error::none)
    return {unavailable, std::string{what} + " cannot be reached: " + on_one_line(response.cause)};
  if (response.is_success())
    return response.body;
  auto parsed = json::parse_json(response.body);
  auto reason = parsed ? error_text(parsed->text_of("error"), parsed->text_of("error_description")) : "";
  bool is_refusal = response.status / 100 == 4 && response.status != 429;
  return {is_refusal ? refused : unavailable,
          std::string{what} + " answers " + std::to_string(response.status) + (reason.empty() ? "" : " " + reason)};
}

net::http_request metadata_request(const provider_settings& provider) {
  const auto& issuer = provider.issuer;
  return {.url = issuer.substr(0, issuer.find_last_not_of('/') + 1) + "/.well-known/openid-configuration"};
}

result<provider_metadata> read_metadata(const provider_settings& provider, const net::http_response& response) {
  constexpr std::size_t issuer_bytes_max = 200;
  auto found = object_in(response, "the discovery document");
  if (!found)
    return {unavailable, found.why().detail};
  if (auto issuer = found->text_of("issuer"); issuer != provider.issuer)
    return {unavailable, "the provider's issuer is '" + on_one_line(issuer.substr(0, issuer_bytes_max)) +
                             "'; the option `issuer` must equal it to the letter"};
  provider_metadata metadata;
  for (auto [name, url] : {std::pair{"authorization_endpoint", &metadata.authorization_url},
                           {"token_endpoint", &metadata.token_url},
                           {"jwks_uri", &metadata.jwks_url},
                           {"userinfo_endpoint", &metadata.userinfo_url}}) {
    *url = found->text_of(name);
    if (!is_protected_url(*url) && (!url->empty() || url != &metadata.userinfo_url))
      return {unavailable, std::string{"the discovery document has no https:// URL as "} + name};
  }
  const auto* methods = found->find("token_endpoint_auth_methods_supported");
  metadata.takes_secret_in_body = lists(methods, "client_secret_post") && !lists(methods, "client_secret_basic");
  const auto* names_issuer = found->find("authorization_response_iss_parameter_supported");
  metadata.names_issuer = names_issuer != nullptr && names_issuer->boolean;
  if (auto url = found->text_of("end_session_endpoint"); is_protected_url(url))
    metadata.logout_url = url;
  const auto* prompts = found->find("prompt_values_supported");
  if (provider.issuer == google_issuer || (lists(prompts, "select_account") && !lists(prompts, "login")))
    metadata.prompt = "select_account";
  return metadata;
}

std::string authorization_url(const provider_settings& provider, const provider_metadata& metadata,
                              const auth::login_attempt& attempt, std::string_view redirect_uri, bool asks_again) {
  auto url = with_query(metadata.authorization_url);
  auto digest = sha256(attempt.verifier);
  append_form(url, {{"response_type", "code"},
                    {"client_id", provider.client_id},
                    {"redirect_uri", redirect_uri},
                    {"scope", provider.scope},
                    {"state", attempt.state},
                    {"nonce", attempt.nonce},
                    {"code_challenge", crypto::base64url(std::string{digest.begin(), digest.end()})},
                    {"code_challenge_method", "S256"}});
  if (asks_again)
    append_form(url, {{"prompt", metadata.prompt}});
  return url;
}

net::http_request token_request(const provider_settings& provider, const provider_metadata& metadata,
                                const auth::login_attempt& attempt, std::string_view redirect_uri,
                                std::string_view code) {
  net::http_request request{.method = "POST", .url = metadata.token_url};
  request.is_idempotent = true; // to reuse the connection; a provider refuses a code that it gets twice
  request.headers = {"Content-Type: application/x-www-form-urlencoded"};
  append_form(request.body, {{"grant_type", "authorization_code"},
                             {"code", code},
                             {"redirect_uri", redirect_uri},
                             {"code_verifier", attempt.verifier}});
  // Okta refuses a request that names the client in both the header and the body.
  if (provider.client_secret.empty())
    append_form(request.body, {{"client_id", provider.client_id}});
  else if (metadata.takes_secret_in_body)
    append_form(request.body, {{"client_id", provider.client_id}, {"client_secret", provider.client_secret}});
  else // RFC 6749, 2.3.1
    request.headers.push_back("Authorization: Basic " + crypto::base64(percent_encoded(provider.client_id) + ':' +
                                                                       percent_encoded(provider.client_secret)));
  return request;
}

result<provider_tokens> read_tokens(const net::http_response& response) {
  auto found = object_in(response, "the token endpoint");
  if (!found)
    return found.why();
  provider_tokens tokens{std::string{found->text_of("id_token")}, std::string{found->text_of("access_token")}};
  if (auto reason = error_text(found->text_of("error"), found->text_of("error_description")); !reason.empty())
    return {refused, "the token endpoint answers " + reason};
  if (tokens.id_token.empty())
    return {refused, "the token endpoint returns no ID token; allow the scope `openid` for this client"};
  if (ascii_lower_case(found->text_of("token_type")) != "bearer" || !is_header_value(tokens.access_token))
    return {refused, "the token endpoint returns no bearer token"};
  return tokens;
}

/// OpenID Connect Core 1.0, 3.1.3.7.
std::string complaint_about_id_token(const json::document& claims, const provider_settings& provider,
                                     const auth::login_attempt& attempt) {
  if (auto issuer = claims.text_of("iss");
      issuer != provider.issuer && (provider.issuer != google_issuer || issuer != "accounts.google.com"))
    return "has another issuer";
  const auto* audience = claims.find("aud");
  if (audience == nullptr || (audience->text != provider.client_id && !lists(audience, provider.client_id)))
    return "is for another client";
  if ((audience->items.size() > 1 || claims.find("azp") != nullptr) && claims.text_of("azp") != provider.client_id)
    return "was issued to another client (azp)";
  if (claims.find("iat") == nullptr || claims.text_of("sub").empty())
    return "lacks iat or sub";
  return crypto::equal_secrets(claims.text_of("nonce"), attempt.nonce) ? "" : "is of another sign-in (nonce)";
}

net::http_request userinfo_request(const provider_metadata& metadata, const provider_tokens& tokens) {
  return {.url = metadata.userinfo_url, .headers = {"Authorization: Bearer " + tokens.access_token}};
}

result<json::document> with_userinfo(json::document claims, const net::http_response& response) {
  auto found = object_in(response, "the UserInfo endpoint");
  if (!found)
    return {found.why().code, found.why().detail + "; if the ID token has all claims, set userinfo = \"no\""};
  if (found->text_of("sub") != claims.text_of("sub")) // 5.3.2
    return {refused, "the UserInfo endpoint describes another user"};
  for (auto& field : found->fields)
    if (claims.find(field.name) == nullptr)
      claims.fields.push_back(std::move(field));
  return claims;
}

bool refuses_client(const net::http_response& response) {
  auto parsed = json::parse_json(response.body);
  auto code = parsed ? parsed->text_of("error") : std::string_view{};
  return code == "invalid_client" || code == "unauthorized_client"; // Keycloak's answer to a wrong secret
}

std::string error_text(std::string_view code, std::string_view description) {
  constexpr std::size_t description_bytes_max = 300;
  if (!is_valid_name(code))
    return {};
  auto line = on_one_line(domain::clipped(std::string{description}, description_bytes_max));
  return std::string{code} + (line.empty() ? "" : ": " + line);
}

std::string logout_url(const provider_settings& provider, const provider_metadata& metadata,
                       std::string_view id_token) {
  if (metadata.logout_url.empty())
    return {};
  auto url = with_query(metadata.logout_url);
  append_form(url, {{"client_id", provider.client_id}});
  if (!id_token.empty())
    append_form(url, {{"id_token_hint", id_token}});
  return url;
}

} // namespace sluice::login
