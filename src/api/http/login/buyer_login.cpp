#include "api/http/login/buyer_login.hpp"

#include "services/payments/account_directory.hpp"

#include <algorithm>

namespace sluice::http {

/// Strict would keep the cookie from the provider's redirect.
std::string site_cookies::set(std::string_view name, std::string_view value,
                              std::optional<std::chrono::seconds> life) const {
  return full_name(name).append("=").append(value) + (life ? "; Max-Age=" + std::to_string(life->count()) : "") +
         "; Path=/; HttpOnly; SameSite=Lax" + (is_secure_ ? "; Secure" : "");
}

std::string site_cookies::mark_signed_out(std::string_view record) const {
  return set(signed_out_cookie, record, std::chrono::days{30});
}

std::string public_url_of(bridge& b) {
  const auto* accounts = b.services().node.accounts;
  return accounts != nullptr ? accounts->public_url() : std::string{};
}

login::oidc_client* login_client(bridge& b, std::string_view name) {
  const auto& all = b.services().node.logins;
  auto found = std::ranges::find_if(all, [name](const auto* client) { return client->settings().name == name; });
  return found == all.end() ? nullptr : *found;
}

std::optional<auth::login> cookie_login(bridge& b, const net::request& r) {
  return b.auth().open_login(auth::login_use::buyer, site_cookies{public_url_of(b)}.get(r, login_cookie));
}

std::optional<auth::login> acting_login(bridge& b, const net::request& r) {
  auto login = r.csrf_token.empty() ? std::nullopt : cookie_login(b, r);
  return login && login->ref.text() == r.csrf_token ? login : std::nullopt;
}

auth::login_ref portal_login(bridge& b, const call& c) {
  const auto& event = c.plan->definition();
  constexpr std::chrono::days year{366};
  auth::login_ref login;
  if (event.has_verified_users() && event.sells()) {
    auto now = b.clock().wall();
    login = auth::new_login_ref(std::clamp<wall_time>(event.starts_at, now, now + 100 * year) + year);
    login.is_for_one_event = !c.scope.has_series(event.series.id);
  }
  login.serial = b.services().models.ended().serial();
  login.key = c.key;
  return login;
}

} // namespace sluice::http
