// The authenticator's part for the admin API: keys, console sessions and staff.
#include "api/http/authenticator.hpp"
#include "api/http/requests/request_parsing.hpp"
#include "base/json/times.hpp"
#include "base/logging/logging.hpp"

#include <utility>

namespace sluice::http {

result<principal> authenticator::principal_of(const net::request& r, domain::key_role needed) const {
  // Over plain HTTP, accept only `caller` and `door` keys: they come with visitors' tokens, through the same proxy.
  auto is_public = [](domain::key_role role) {
    return role == domain::key_role::caller || role == domain::key_role::door;
  };
  bool in_the_clear = (r.forwarded_plain || (!r.secure && !r.local)) && !services_.shared.insecure_admin;
  error wants_tls{errc::tls_required,
                  r.forwarded_plain
                      ? "the proxy says that this request came without TLS, which is accepted only for keys "
                        "of the roles caller and door; use https://"
                      : "keys of any role but caller and door are accepted only over TLS or from this "
                        "machine; see --tls-cert and --insecure-admin"};
  if (in_the_clear && !is_public(needed)) {
    if (!bearer_token(r).empty())
      record_refusal(r, abuse::key_refusal::tls);
    return wants_tls;
  }
  if (services_.node.health->is_removed())
    return error{errc::node_removed,
                 "this node was removed from its cluster and no longer knows the current keys; use another node"};
  auto who = proven_principal(r);
  if (!who)
    return who;
  auto role = who->best()->role;
  std::erase_if(who->grants, [needed](const auto* grant) { return !domain::covers(grant->role, needed); });
  if (who->grants.empty()) {
    record_refusal(r, abuse::key_refusal::role, who->name);
    return error{errc::forbidden, "this key's role is " + std::string{domain::word_of(role)} + "; this call needs " +
                                      std::string{domain::word_of(needed)}};
  }
  if (in_the_clear && !is_public(role)) {
    record_refusal(r, abuse::key_refusal::tls, who->name);
    return wants_tls;
  }
  return who;
}

result<principal> authenticator::proven_principal(const net::request& r) const {
  auto given = bearer_token(r);
  if (given.empty() && r.csrf_token.empty())
    return error{errc::unauthenticated, "a key is needed: Authorization: Bearer <key>"};
  auto shared = services_.models.catalogue();
  auto now = services_.clock.wall();
  auto session = session_of(r);
  if (auto login = session ? login_of(*session) : std::nullopt) {
    auto staff = staff_principal(*login, shared, now);
    if (staff.grants.empty())
      return error{errc::unauthenticated, "this person is no longer among the staff"};
    return staff;
  }
  auto hash = session ? session->key.hash : given.empty() ? "" : crypto::sha256_hex(given);
  for (const auto& key : shared->keys) {
    if (hash.empty() || !crypto::equal_secrets(key.hash, hash))
      continue;
    if (key.terms.has_expired(now))
      return error{errc::unauthenticated,
                   "the key expired at " + json::to_text(key.terms.expires) + "; ask for a new one",
                   error_cause::key_expired};
    return principal{key.name, shared, {&key}};
  }
  if (!shared->founded || (given.empty() && !has_secrets()))
    return error{errc::node_not_ready, services_.why_not_ready()};
  if (given.empty())
    return error{errc::unauthenticated, "the session has ended; sign in again"};
  if (record_refusal(r, abuse::key_refusal::unknown))
    return error{errc::too_many_requests, "the key is not known, and this address has sent too many unknown keys; "
                                          "a valid key is still accepted"};
  return error{errc::unauthenticated, "the key is not known"};
}

/// The line has nothing that the client has written: an unknown key may be a mistyped secret.
bool authenticator::record_refusal(const net::request& r, abuse::key_refusal why, const std::string& key_name) const {
  auto from = net::real_client(r.peer, r.forwarded_for, services_.shared.limits.trusted_proxies);
  auto verdict = services_.abuse.refused_keys.record(why, from, services_.clock.steady().time_since_epoch());
  if (verdict.is_logged)
    logging::warn("key.refused reason={} address={}{} unlogged={}",
                  abuse::key_refusal_words[static_cast<std::size_t>(why)], from.text(),
                  key_name.empty() ? "" : " key=" + key_name, verdict.unlogged);
  return verdict.is_limited;
}

/// A page of another origin can neither read the CSRF token nor send its header, since /admin allows no preflight.
std::optional<auth::admin_session> authenticator::session_of(const net::request& r) const {
  bool is_same_origin = r.fetch_site.empty() || r.fetch_site == "same-origin";
  if (r.csrf_token.empty() || !bearer_token(r).empty() || !is_same_origin || !r.path.starts_with("/admin/v1/") ||
      !has_secrets())
    return std::nullopt;
  auto now = services_.clock.wall();
  auto shared = services_.models.catalogue();
  auto session = signers_->sessions.verify(r.cookie_named(auth::session_cookie_name(r.csrf_token)), r.csrf_token,
                                           shared->keys, now);
  if (auto sealed = r.cookie_named(staff_login_cookie);
      !session && !sealed.empty() && r.method == net::method::post && r.path == "/admin/v1/session")
    session = auth::admin_session::begin({auth::admin_session::login_mark + std::string{sealed}, {}}, now);
  if (!session)
    return std::nullopt;
  bool is_of_staff = session->key.name.starts_with(auth::admin_session::login_mark);
  return (is_of_staff ? login_of(*session).has_value() : !services_.models.ended().is_signed_out(session->ref().id))
             ? session
             : std::nullopt;
}

std::optional<auth::login> authenticator::login_of(const auth::admin_session& session) const {
  std::string_view name = session.key.name;
  return name.starts_with(auth::admin_session::login_mark) ? open_login(auth::login_use::staff, name.substr(1))
                                                           : std::nullopt;
}

result<principal> authenticator::authorise(call& c, domain::key_role needed) const {
  auto who = principal_of(c.req, needed);
  if (!who)
    return who;
  c.scope = who->scope();
  who->keep_reaching(*c.matched, c.parameters);
  if (who->grants.empty()) {
    record_refusal(c.req, abuse::key_refusal::role, who->name);
    return error{errc::forbidden, scope_of(*c.matched) == route_scope::cluster
                                      ? "this call needs a key that is not limited to events or series"
                                      : "this key is limited to other events or series"};
  }
  c.key_name = who->name;
  c.key = who->best()->subject();
  c.role = who->best()->role;
  c.finds_guests = who->best()->terms.finds_guests || domain::covers(c.role, domain::key_role::clerk);
  return who;
}

} // namespace sluice::http
