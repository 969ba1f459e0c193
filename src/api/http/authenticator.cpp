#include "api/http/authenticator.hpp"

#include "api/http/login/revocation.hpp"
#include "api/http/requests/request_parsing.hpp"
#include "domain/model/definition/lookups.hpp"
#include "services/login/oidc_client.hpp"

#include <utility>

namespace sluice::http {

namespace {

/// The board lists the tickets that wait and the visits that last, but only counts the tickets that are admitted.
bool may_be_live(const views::event_view& event, const auth::claims& who) {
  auto ticket = event.current(who.ticket);
  return event.with_board([&](const views::serving_board& board) {
    if (who.is == auth::claims::kind::admission)
      return board.is_inside(ticket);
    const auto& figures = board.figures();
    bool may_have_new_number = ticket <= figures.raffle.replaced && figures.waiting > 0; // this node may have missed it
    return board.users_ahead(ticket) || figures.active + figures.missed_turns > 0 || ticket > figures.last_ticket ||
           may_have_new_number;
  });
}

/// An offer stands even if its list has left the event file.
bool may_have_offers(const call& c) {
  return domain::has_waiting_lists(c.plan->definition()) ||
         c.event->with_board([](const views::serving_board& board) { return board.figures().list_offered > 0; });
}

auth::claims claims_for(const views::plan_view& plan, auth::claims::kind kind, const auth::token_times& times) {
  auth::claims who;
  who.is = kind;
  who.audience = plan.definition().id;
  who.event = plan.placed().number;
  who.proven = plan.definition().identity != domain::identity_mode::trusted;
  who.issued = times.issued;
  who.expires = times.expires;
  return who;
}

} // namespace

authenticator::signers::signers(const auth::credentials& secrets, std::shared_ptr<auth::verified_tokens> verified)
    : tokens{secrets.keys, secrets.cluster_id, secrets.epoch, std::move(verified)}, fingerprints{secrets.cluster_keys},
      order{*secrets.keys}, gate{*secrets.keys, secrets.epoch}, sessions{secrets}, logins{secrets} {}

void authenticator::set_secrets(const auth::credentials& secrets) {
  signers_ = std::make_unique<signers>(secrets, services_.verified);
}

bool authenticator::has_login(std::string_view name) const {
  return std::ranges::any_of(services_.node.logins,
                             [name](const auto* client) { return client->settings().name == name; });
}

std::optional<auth::login> authenticator::open_login(auth::login_use use, std::string_view sealed) const {
  auto login = has_secrets() ? logins().open(use, sealed) : std::nullopt;
  bool is_live = login && services_.clock.wall() < login->ref.expires && !has_ended(services_.models, *login, use) &&
                 (login->provider.empty() || has_login(login->provider));
  return is_live ? login : std::nullopt;
}

result<auth::claims> authenticator::verify(std::string_view token) {
  auto who = tokens().verify(token);
  if (!who)
    return who;
  const auto& login = who->login;
  const auto& models = services_.models;
  if ((login.is_of_provider || login.serial < models.ended().serial()) && views::is_loading(models, who->event))
    return error{errc::node_not_ready, "this node waits for the event's leader to send it"};
  bool has_lost_provider =
      login.is_of_provider && !has_login(views::issuer_of(models, who->event)) && models.exists(who->event);
  if (!has_lost_provider && !has_ended(models, *who) && (!login || services_.clock.wall() < login.expires))
    return who;
  return login ? error{errc::login_required, "the token's login has ended; sign in again"}
               : error{errc::token_invalid, "the token was revoked; join again, or use the link in the latest mail"};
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
  auto who = verify(given);
  if (!who)
    return who.why();
  auto is_ticket_live = [&] { return c.event && c.event->number() == who->event && may_be_live(*c.event, *who); };
  auto is_for_offer = [&] { return needs.for_offers && may_have_offers(c); };
  if (!needs.may_be_expired && auth::has_expired(who->expires, services_.clock.wall(), is_ticket_live) &&
      !is_for_offer())
    return error{errc::token_expired, "the token has expired"};
  if (is_outdated(c, *who))
    return error{errc::token_expired, "the event has changed how people join; join again"};
  if (who->is == auth::claims::kind::buyer && !needs.for_offers &&
      !(needs.token == token_need::any && needs.may_be_expired))
    return error{errc::not_admitted, "a buyer token has no place in the queue: join first"};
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
  auto who = verify(given);
  if (!who || who->is == auth::claims::kind::buyer || who->event != c.event->number() ||
      who->audience != c.plan->definition().id || is_outdated(c, *who))
    return std::nullopt;
  return std::move(*who);
}

auth::claims authenticator::queue_claims(const call& c, const std::string& user, ticket_number ticket) const {
  auto now = services_.clock.wall();
  std::chrono::seconds waiting_ttl{c.plan->definition().admission.waiting_ttl_seconds};
  auto who = claims_for(*c.plan, auth::claims::kind::queue, auth::queue_token_times(now, waiting_ttl));
  who.user = user;
  who.ticket = ticket;
  return who;
}

auth::claims authenticator::buyer_claims(const views::plan_view& plan, const std::string& user,
                                         const auth::login_ref& login) const {
  auto now = services_.clock.wall();
  auto who = claims_for(plan, auth::claims::kind::buyer, {now, login.expires});
  who.user = user;
  who.login = login;
  return who;
}

auth::claims authenticator::admission_claims(const call& c, const domain::visit_reply& visit) const {
  auto now = services_.clock.wall();
  const auto& d = c.plan->definition();
  auto times = auth::admission_token_times(
      now, {visit.claimed, visit.expires}, std::chrono::seconds{d.admission.visit_seconds()},
      d.gate == domain::gate_mode::renewed, std::chrono::seconds{d.admission.claim_window_seconds});
  auto who = claims_for(*c.plan, auth::claims::kind::admission, times);
  who.user = c.who.user;
  who.ticket = visit.ticket;
  who.id = visit.id;
  who.login = c.who.login;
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
