// A buyer's own login: who it is, getting one by mail, signing out, and tokens that need no place in the queue.
#include "api/http/cors.hpp"
#include "api/http/feed_calls.hpp"
#include "api/http/login/buyer_login.hpp"
#include "api/http/login/given_tokens.hpp"
#include "api/http/login/provider_logout.hpp"
#include "api/http/public/contact_request.hpp"
#include "api/http/signed_identity.hpp"
#include "base/core/text/ascii.hpp"
#include "base/core/text/text_id.hpp"
#include "base/i18n/language.hpp"
#include "base/json/times.hpp"
#include "base/logging/logging.hpp"
#include "domain/model/going_live/requirements.hpp"
#include "platform/rpc/buyers.hpp"
#include "services/login/link_mail.hpp"

#include <boost/asio/post.hpp>

#include <algorithm>

namespace sluice::http::routes {

namespace {

std::string login_json(const std::optional<auth::login>& who) {
  std::string text;
  json::json_writer w{text};
  w.begin_object().field("signedIn", who.has_value());
  if (who)
    w.field("id", who->ref.text()).field("name", who->name).field("expiresAt", json::to_text(who->ref.expires));
  if (who && !who->provider.empty())
    w.field("login", who->provider).field("userId", who->user);
  if (who && !who->email.empty())
    w.field("email", who->email);
  w.end_object();
  return text;
}

/// A page on another origin reaches only the logins of the events that list it.
bool is_login_hidden(bridge& b, const net::request& r) {
  auto who = is_from_listed_origin(b.origins(), r) ? cookie_login(b, r) : std::nullopt;
  return who && !b.origins().lists(r.origin, who->provider);
}

void show_me(bridge& b, const call_ptr& c) {
  if (b.has_secrets(c))
    b.answer_json(c, 200, login_json(is_login_hidden(b, c->req) ? std::nullopt : cookie_login(b, c->req)));
}

/// The cookie goes whatever the response. A page of an unlisted origin cannot send the header.
void sign_out_buyer(bridge& b, const call_ptr& c) {
  site_cookies cookies{public_url_of(b)};
  bool has_cookie = !c->req.csrf_token.empty() && !cookies.get(c->req, login_cookie).empty() &&
                    !(b.auth().has_secrets() && is_login_hidden(b, c->req));
  if (has_cookie)
    c->extra_fields +=
        "Set-Cookie: " + cookies.remove(login_cookie) + "\r\nSet-Cookie: " + cookies.mark_signed_out() + "\r\n";
  auto tokens = read_given_tokens(b, c);
  if (!tokens)
    return;
  domain::sign_out command;
  auto add = [&](const auth::login_ref& login, const std::string& user) {
    if (login && std::ranges::find(command.logins, login.id, &domain::ended_login::id) == command.logins.end())
      command.logins.push_back({login.id, login.expires, b.auth().logins().person_of(user)});
  };
  for (const auto& token : *tokens)
    add(token.who.login, token.who.user);
  auto login = has_cookie ? cookie_login(b, c->req) : std::nullopt;
  if (login)
    add(login->ref, login->provider.empty() ? login->email : login->user);
  if (command.logins.empty())
    return answer_done(b, c, domain::done{});
  b.partitions().propose(entity_ref::of_catalogue(), command,
                         [&b, c, name = login ? login->provider : ""](const domain::reply& reply, log_index) {
                           answer_sign_out(b, c, name, reply);
                         });
}

/// False: nothing that was found has this address.
bool mail_link(bridge& b, const std::string& email, const std::string& language, const rpc::found_holdings& found) {
  for (auto own = found.all.rbegin(); own != found.all.rend(); ++own) { // the latest event first
    auto view = b.services().models.find(own->event);
    auto plan = view ? view->summary() : nullptr;
    auto lower = ascii_lower_case(email);
    auto has_address = [&](const auto& booking) { return ascii_lower_case(booking.email) == lower; };
    bool has_entries = !own->entries.empty() && ascii_lower_case(own->offer_email) == lower;
    if (!plan || !has_mail_logins(plan->definition()) ||
        (!has_entries && std::ranges::none_of(own->bookings, has_address)))
      continue;
    auth::login who{.ref = auth::new_login_ref(b.clock().wall() + login::link_lifetime), .name = lower, .email = lower};
    who.ref.serial = b.services().models.ended().serial();
    auto link = public_url_of(b) + "/#/link/" + b.auth().logins().seal(auth::login_use::mail_link, who);
    auto whole = plan->definition().languages.empty() ? nullptr : view->plan(); // it has the operator's messages
    b.services().node.mail->send(
        login::link_mail((whole ? whole : plan)->placed(), email, link, who.ref.expires, language));
    return true;
  }
  return false;
}

/// Nobody waits for the result, so an incomplete lookup is repeated here. After a busy sale the index needs a few seconds.
void look_up_and_mail(bridge& b, const std::string& email, const std::string& language, unsigned tries) {
  auto use = [&b, email, language, tries](const rpc::found_holdings& found) {
    if (mail_link(b, email, language, found) || !found.is_incomplete)
      return;
    if (tries == 1)
      return logging::warn(
          "login.mail-failed: a node did not answer or is still indexing, so the address was not found");
    b.polls().at(b.clock().steady() + std::chrono::seconds{3},
                 [&b, email, language, tries] { look_up_and_mail(b, email, language, tries - 1); });
  };
  b.services().node.buyers->find({}, email, [&b, use](rpc::found_holdings found) {
    asio::post(b.context(), [use, found = std::move(found)] { use(found); });
  });
}

/// It answers before it looks the address up, so that neither the response nor its time tells who has booked.
void ask_for_link(bridge& b, const call_ptr& c) {
  std::string email;
  std::string language = "en";
  auto read = [&](json::object_reader& r) {
    email = read_email(r);
    r.read("language", language);
    if (email.empty())
      r.fail("email", "is required", errc::missing_field);
    language = language.empty() ? "en" : language;
    if (i18n::canonical_tag(language).empty())
      r.fail("language", "must be a language tag, such as en or ko");
  };
  if (!read_body(b, c, false, read) || !b.has_secrets(c))
    return;
  if (public_url_of(b).empty())
    return b.fail(c, errc::action_not_allowed, "a link needs the option public-url on every node");
  if (!b.filter().may_cause_mail(*c))
    return b.answer(c,
                    net::problem(errc::too_many_requests, "this client has asked for too many mails; try again later",
                                 c->request_id, c->req.path, {}, std::chrono::minutes{1}));
  with_consumer_terms(b, c, [&b, c, email, language](const auto& all) {
    if (std::ranges::none_of(all, &domain::consumer_terms::is_mail))
      return b.fail(c, errc::action_not_allowed,
                    "a link needs a mail server" + std::string{domain::mail_server_advice});
    answer_done(b, c, domain::done{});
    look_up_and_mail(b, email, language, 10);
  });
}

/// The login has the link's id, so signing out also ends the link.
void open_link(bridge& b, const call_ptr& c) {
  std::string link;
  if (!read_body(b, c, false, [&](json::object_reader& r) { r.read("link", link, true); }) || !b.has_secrets(c))
    return;
  auto who = b.auth().open_login(auth::login_use::mail_link, link);
  if (!who)
    return b.fail(c, errc::login_required, "the link has expired or is incomplete; ask for a new one");
  who->ref.expires += login::mail_login_lifetime;
  net::response r;
  r.body = login_json(who);
  r.field("Set-Cookie",
          site_cookies{public_url_of(b)}.set(login_cookie, b.auth().logins().seal(auth::login_use::buyer, *who)));
  b.answer(c, std::move(r));
}

void answer_buyer_token(bridge& b, const call_ptr& c, const auth::user_claim& user) {
  if (!is_valid_user(user.user))
    return b.fail(c, errc::bad_id, "a user id is 1 to 128 bytes of UTF-8, without control characters");
  if (!b.passes_limits(c, domain::limited_call::poll, user.user))
    return;
  auto who = b.auth().buyer_claims(*c->plan, user.user, user.login ? user.login : portal_login(b, *c));
  std::string text;
  json::json_writer w{text};
  w.begin_object().field("token", b.auth().tokens().sign(who)).field("userId", who.user);
  w.field("expiresAt", json::to_text(who.expires)).end_object();
  after_noting_groups(b, c, user, [&b, c, text] { b.answer_json(c, 200, text); });
}

void issue_buyer_token(bridge& b, const call_ptr& c) {
  const auto& d = c->plan->definition();
  if (!d.has_verified_users() || !d.sells())
    return b.fail(c, errc::action_not_allowed, "buyer tokens need an event that sells, with identity keyed or signed");
  bool is_keyed = d.identity == domain::identity_mode::keyed;
  auth::user_claim named;
  if ((is_keyed && !b.authorise(c, domain::key_role::caller)) || !b.has_secrets(c) ||
      !read_body(b, c, true, [&](json::object_reader& r) { r.read("userId", named.user, is_keyed); }))
    return;
  if (is_keyed)
    return answer_buyer_token(b, c, named);
  with_signed_user(b, c, [&b, c](const auth::user_claim& user) { answer_buyer_token(b, c, user); });
}

} // namespace

std::vector<route> me_routes() {
  using enum boost::beast::http::verb;
  using kind = body_kind;
  return {
      {get, "/api/v1/me", kind::none, {}, show_me},
      {post, "/api/v1/me/sign-out", kind::optional_json, {}, sign_out_buyer},
      {post, "/api/v1/me/link", kind::json, {}, ask_for_link},
      {post, "/api/v1/me/link/open", kind::json, {}, open_link},
      {post, "/api/v1/events/{event}/buyer-token", kind::optional_json, {}, issue_buyer_token, an_event},
  };
}

} // namespace sluice::http::routes
