// A buyer's login in a request: its cookie, and the logins of buyers whom the organiser's site sends.
#pragma once

#include "api/http/bridge.hpp"
#include "services/login/oidc_client.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace sluice::http {

/// The cookies of the site at `url`. Over HTTPS they have the prefix __Host-, so that no other host of the domain can set them.
class site_cookies {
public:
  explicit site_cookies(std::string_view url) : is_secure_{url.starts_with("https://")} {}

  std::string_view get(const net::request& r, std::string_view name) const { return r.cookie_named(full_name(name)); }

  /// A value for Set-Cookie. Without `life`, the cookie ends when the browser is closed.
  std::string set(std::string_view name, std::string_view value, std::optional<std::chrono::seconds> life = {}) const;

  std::string remove(std::string_view name) const { return set(name, {}, std::chrono::seconds{0}); }

  /// See `signed_out_cookie`.
  std::string mark_signed_out(std::string_view record = "1") const;

private:
  std::string full_name(std::string_view name) const { return std::string{is_secure_ ? "__Host-" : ""}.append(name); }

  bool is_secure_;
};

constexpr std::string_view login_cookie = "sluice_login";
/// Set by signing out. It names nobody, and lists the providers that have asked for a password since.
constexpr std::string_view signed_out_cookie = "sluice_signed_out";

/// Empty if the node has none.
std::string public_url_of(bridge& b);
/// Null if the node has no such login.
login::oidc_client* login_client(bridge& b, std::string_view name);

/// The live login in the request's cookie.
std::optional<auth::login> cookie_login(bridge& b, const net::request& r);
/// The same if X-CSRF-Token has its id, which only pages of this origin can know. A page that has missed a change of user
/// therefore acts for nobody.
std::optional<auth::login> acting_login(bridge& b, const net::request& r);

/// Whether a link by mail opens the event's bookings. It must not be a way around the organiser's own login.
inline bool has_mail_logins(const domain::event_definition& event) {
  return event.provider.login.empty() && event.notices != domain::notice_languages::off;
}

/// The origin of a token for somebody without a login. A user whom the organiser's site names gets an id, so
/// that they too can sign out.
auth::login_ref portal_login(bridge& b, const call& c);

} // namespace sluice::http
