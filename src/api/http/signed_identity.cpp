#include "api/http/signed_identity.hpp"

#include "api/http/login/buyer_login.hpp"
#include "api/http/login/revocation.hpp"
#include "platform/auth/claim_groups.hpp"

#include <boost/asio/post.hpp>

#include <algorithm>

namespace sluice::http {

namespace {

/// The verdict of the keys that are known now.
struct token_check {
  token_check(bridge& b, const call& c) {
    const auto& event = c.plan->definition();
    auto known = b.services().user_keys.keys_of(event);
    claim = auth::read_user_token(c.req.user_token, known.keys, event.provider, event.id, b.clock().wall(),
                                  event.buyer_groups);
    failure = std::move(known.failure);
    const auto& models = b.services().models;
    if (!claim.issued || models.ended().serial() == 0)
      return;
    auto revoked = revocation_at(models, c.event->number(), claim.user);
    auto second = to_ms(revoked.at) / 1000;
    if (*claim.issued < static_cast<double>(second))
      claim.wrong = "X-User-Token was issued before staff signed its user out";
  }

  void conclude(bridge& b, const call_ptr& c, const std::function<void(const auth::user_claim&)>& go_on) const {
    if (claim.wrong.empty())
      go_on(claim);
    else if (claim.is_key_unknown && !failure.empty())
      b.fail(c, errc::identity_provider_unavailable, "the identity provider's keys cannot be downloaded: " + failure);
    else
      b.fail(c, errc::token_invalid, claim.wrong);
  }

  auth::user_claim claim;
  std::string failure;
};

/// With the login's verified address if the event sends mail, for notices that have no other.
std::vector<domain::claim_value> stored_claims(const domain::event_definition& d, const auth::login& who) {
  auto claims = auth::claim_values(who.claims, d.provider.report_claims);
  if (d.notices != domain::notice_languages::off && !who.email.empty() &&
      std::ranges::count(claims, "email", &domain::claim_value::claim) == 0)
    claims.push_back({"email", who.email});
  return claims;
}

void propose_identity(bridge& b, const call_ptr& c, const domain::note_identity& command,
                      const std::function<void()>& go_on) {
  b.partitions().propose(entity_ref::of_event(c->event->number()), command,
                         [&b, c, go_on](const domain::reply& reply, log_index) {
                           const auto* why = std::get_if<domain::refusal>(&reply);
                           why != nullptr ? b.fail(c, *why) : go_on();
                         });
}

} // namespace

void after_noting_identity(bridge& b, const call_ptr& c, const std::function<void()>& go_on) {
  const auto& d = c->plan->definition();
  domain::note_identity command{c->who.user};
  if (auto login = d.provider.login.empty() ? std::nullopt : cookie_login(b, c->req);
      login && login->provider == d.provider.login && login->user == command.user)
    command = {login->user, true, auth::groups_by_claims(login->claims, d.buyer_groups), stored_claims(d, *login)};
  propose_identity(b, c, command, go_on);
}

void after_noting_groups(bridge& b, const call_ptr& c, const auth::user_claim& user,
                         const std::function<void()>& go_on) {
  const auto& d = c->plan->definition();
  bool reads_claims = d.identity == domain::identity_mode::signed_ &&
                      (!user.claims.empty() || std::ranges::any_of(d.buyer_groups, [](const auto& group) {
                        return !group.conditions().empty();
                      }));
  if (user.login || !reads_claims)
    return go_on();
  propose_identity(b, c, {user.user, true, user.groups, user.claims}, go_on);
}

void with_signed_user(bridge& b, const call_ptr& c, const std::function<void(const auth::user_claim&)>& go_on) {
  if (const auto& d = c->plan->definition(); !d.provider.login.empty() && c->req.user_token.empty()) {
    auto login = acting_login(b, c->req);
    if (!login || login->provider != d.provider.login)
      return b.fail(c, errc::login_required, "sign in first, at /api/v1/logins/" + d.provider.login + "/start");
    return go_on({.user = login->user,
                  .groups = auth::groups_by_claims(login->claims, d.buyer_groups),
                  .login = login->ref,
                  .claims = stored_claims(d, *login)});
  }
  token_check first{b, *c};
  if (!first.claim.is_key_unknown)
    return first.conclude(b, c, go_on);
  // Also without a download: one may have ended since the first check.
  auto check_again = [&b, c = c, go_on = go_on] { token_check{b, *c}.conclude(b, c, go_on); };
  // It moves the call, which must end on the bridge's thread.
  auto on_download = [&b, check_again]() mutable { asio::post(b.context(), std::move(check_again)); };
  const auto& url = c->plan->definition().provider.jwks_url;
  if (url.empty())
    first.conclude(b, c, go_on);
  else if (!b.services().user_keys.await_download(url, on_download))
    check_again();
}

} // namespace sluice::http
