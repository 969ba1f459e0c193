#include "api/http/authenticator.hpp"

#include "api/http/request_parsing.hpp"
#include "base/logging/logging.hpp"
#include "domain/catalogue/catalogue.hpp"
#include "domain/definition/lookups.hpp"

#include <utility>

namespace sluice::http {

namespace {

/// The board lists the tickets that wait and the visits that last, but only counts the tickets that are admitted.
bool may_be_live(const views::event_view& event, const auth::claims& who) {
  auto ticket = event.current(who.ticket);
  return event.with_board([&](const views::serving_board& board) {
    if (who.is == auth::claims::kind::admission)
      return board.is_inside(ticket);
    return board.users_ahead(ticket) || board.figures().active > 0 || ticket > board.figures().last_ticket;
  });
}

/// An offer stands even if its list has left the event file.
bool may_have_offers(const call& c) {
  return domain::has_waiting_lists(c.plan->definition()) ||
         c.event->with_board([](const views::serving_board& board) { return board.figures().list_offered > 0; });
}

auth::claims claims_for(const call& c, auth::claims::kind kind, const auth::token_times& times, wall_time now) {
  auth::claims who;
  who.is = kind;
  who.audience = c.plan->definition().id;
  who.event = c.event->number();
  who.proven = c.plan->definition().identity != domain::identity_mode::trusted;
  who.issued = auth::issue_time(times.issued, c.plan->placed().names_from, now);
  who.expires = times.expires;
  return who;
}

} // namespace

authenticator::signers::signers(const auth::credentials& secrets, std::shared_ptr<auth::verified_tokens> verified)
    : tokens{secrets.keys, secrets.cluster_id, secrets.epoch, std::move(verified)},
      fingerprints{secrets.cluster_keys}, order{*secrets.keys}, gate{*secrets.keys, secrets.epoch}, sessions{secrets} {}

void authenticator::set_secrets(const auth::credentials& secrets) {
  signers_ = std::make_unique<signers>(secrets, services_.verified);
}

result<domain::key_entry> authenticator::key_of(const net::request& r, domain::key_role needed) const {
  // Over plain HTTP, accept only `caller` and `door` keys: they come with visitors' tokens, through the same proxy.
  auto is_public = [](domain::key_role role) {
    return role == domain::key_role::caller || role == domain::key_role::door;
  };
  bool in_the_clear = !r.secure && !r.local && !services_.shared.insecure_admin;
  error wants_tls{errc::tls_required,
                  "keys of any role but caller and door are accepted only over TLS or from this machine; "
                  "see --tls-cert and --insecure-admin"};
  if (in_the_clear && !is_public(needed)) {
    if (!bearer_token(r).empty())
      record_refusal(r, abuse::key_refusal::tls);
    return wants_tls;
  }
  if (services_.node.health->is_removed())
    return error{errc::node_removed,
                 "this node was removed from its cluster and no longer knows the current keys; use another node"};
  auto key = proven_key(r);
  if (!key)
    return key;
  if (!domain::covers(key->role, needed)) {
    record_refusal(r, abuse::key_refusal::role, key->name);
    return error{errc::forbidden, "this key's role is " + std::string{domain::word_of(key->role)} +
                                      "; this call needs " + std::string{domain::word_of(needed)}};
  }
  if (in_the_clear && !is_public(key->role)) {
    record_refusal(r, abuse::key_refusal::tls, key->name);
    return wants_tls;
  }
  return key;
}

result<domain::key_entry> authenticator::proven_key(const net::request& r) const {
  if (auto session = session_of(r))
    return std::move(session->key);
  auto given = bearer_token(r);
  if (given.empty() && r.csrf_token.empty())
    return error{errc::unauthenticated, "a key is needed: Authorization: Bearer <key>"};
  auto shared = services_.models.catalogue();
  if (!given.empty()) {
    auto hash = crypto::sha256_hex(given);
    for (const auto& key : shared->keys)
      if (crypto::equal_secrets(key.hash, hash))
        return key;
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
  auto shared = services_.models.catalogue();
  return signers_->sessions.verify(r.cookie_named(auth::session_cookie_name(r.csrf_token)), r.csrf_token, shared->keys,
                                   services_.clock.wall());
}

std::optional<error> authenticator::authorise(call& c, domain::key_role needed) const {
  auto key = key_of(c.req, needed);
  if (!key)
    return key.why();
  c.key_name = key->name;
  c.role = key->role;
  return std::nullopt;
}

std::optional<error> authenticator::authenticate(call& c, const preconditions& needs) {
  if (!has_secrets())
    return error{errc::node_not_ready, services_.why_not_ready()};
  auto given = visitor_token(c.req);
  std::string from_query;
  if (given.empty() && (c.req.method == net::method::get || c.req.method == net::method::head)) {
    // EventSource cannot set header fields.
    from_query = c.req.parameter("token").value_or("");
    given = from_query;
  }
  if (given.empty())
    return error{errc::unauthenticated, "a token is needed: Authorization: Bearer <token>"};
  auto who = tokens().verify(given);
  if (!who)
    return who.why();
  auto is_live = [&] { return c.event && c.event->number() == who->event && may_be_live(*c.event, *who); };
  auto is_for_offer = [&] { return needs.for_offers && may_have_offers(c); };
  if (!needs.may_be_expired && auth::has_expired(who->expires, services_.clock.wall(), is_live) && !is_for_offer())
    return error{errc::token_expired, "the token has expired"};
  if (is_outdated(c, *who))
    return error{errc::token_expired, "the event has changed how people join; join again"};
  if (needs.token == token_need::admission && who->is != auth::claims::kind::admission && !is_for_offer())
    return error{errc::not_admitted, "this needs the admission token: claim your turn first"};
  if (needs.token == token_need::queue && who->is != auth::claims::kind::queue)
    return error{errc::token_invalid, "this needs the queue token"};
  if (needs.event) {
    if (who->event != c.event->number() || who->audience != c.plan->definition().id)
      return error{errc::token_invalid, "the token is for another event"};
    who->ticket = c.event->current(who->ticket);
  }
  c.token = given;
  c.who = std::move(*who);
  return std::nullopt;
}

std::optional<auth::claims> authenticator::recognise(const call& c) {
  auto given = visitor_token(c.req);
  if (given.empty() || !has_secrets())
    return std::nullopt;
  auto who = tokens().verify(given);
  if (!who || who->event != c.event->number() || who->audience != c.plan->definition().id || is_outdated(c, *who))
    return std::nullopt;
  return std::move(*who);
}

auth::claims authenticator::queue_claims(const call& c, const std::string& user, ticket_number ticket) const {
  auto now = services_.clock.wall();
  std::chrono::seconds waiting_ttl{c.plan->definition().admission.waiting_ttl_seconds};
  auto who = claims_for(c, auth::claims::kind::queue, auth::queue_token_times(now, waiting_ttl), now);
  who.user = user;
  who.ticket = ticket;
  return who;
}

auth::claims authenticator::admission_claims(const call& c, const domain::visit_reply& visit) const {
  auto now = services_.clock.wall();
  const auto& d = c.plan->definition();
  auto times = auth::admission_token_times(now, {visit.claimed, visit.expires},
                                           std::chrono::seconds{d.admission.visit_seconds()},
                                           d.gate == domain::gate_mode::renewed);
  auto who = claims_for(c, auth::claims::kind::admission, times, now);
  who.user = c.who.user;
  who.ticket = visit.ticket;
  who.id = visit.id;
  who.is_internal = d.internal_tokens;
  return who;
}

bool authenticator::is_outdated(const call& c, const auth::claims& who) const {
  auto plan = c.plan;
  if (!c.event || c.event->number() != who.event) {
    auto event = services_.models.find(who.event);
    plan = event ? event->plan() : nullptr;
  }
  return plan && plan->definition().identity != domain::identity_mode::trusted &&
         auth::lacks_proof(who.proven, who.issued, plan->placed().names_from, services_.clock.wall());
}

} // namespace sluice::http
