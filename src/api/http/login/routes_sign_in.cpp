// Signing in with an OpenID Connect provider, for buyers and for staff. None of these routes writes to the log.
#include "api/http/login/buyer_login.hpp"
#include "api/http/login/provider_logout.hpp"
#include "api/http/login/revocation.hpp"
#include "api/http/routes.hpp"
#include "base/core/text/ascii.hpp"
#include "base/core/text/letters.hpp"
#include "base/core/text/percent_encoding.hpp"
#include "base/core/text/text_id.hpp"
#include "base/logging/logging.hpp"
#include "base/net/way_back.hpp"
#include "services/login/login_claims.hpp"

#include <boost/asio/post.hpp>

#include <algorithm>
#include <set>

namespace sluice::http::routes {

namespace {

bool is_for_staff(const call& c) {
  return c.req.path.starts_with("/admin/");
}

/// Anybody can cause these lines.
void log_refused_sign_in(bridge& b, const std::string& provider, const std::string& why) {
  thread_local steady_time next{};
  if (b.clock().steady() < next)
    return;
  next = b.clock().steady() + std::chrono::seconds{1};
  logging::warn("login.refused login={}: {}", provider, why);
}

login::claims_in_use claims_in_use_at(bridge& b, const std::string& provider) {
  login::claims_in_use all;
  for (const auto& event : b.services().models.all()) {
    auto plan = event->summary();
    if (!plan || plan->definition().provider.login != provider)
      continue;
    for (const auto& group : plan->definition().buyer_groups)
      for (const auto& [claim, values] : group.conditions())
        std::ranges::copy(values, std::back_inserter(all.values[claim]));
    std::ranges::copy(plan->definition().provider.report_claims, std::back_inserter(all.reported));
  }
  auto catalogue = b.services().models.catalogue();
  for (const auto& key : catalogue->keys)
    if (key.terms.staff.login == provider)
      all.values[key.terms.staff.claim].push_back(key.terms.staff.value);
  return all;
}

/// One request of a sign-in. It ends with a redirect, also if it fails, so that the page explains it in the user's language.
class sign_in_step : public std::enable_shared_from_this<sign_in_step> {
public:
  sign_in_step(bridge& b, call_ptr c, login::oidc_client& client)
      : b_{b}, c_{std::move(c)}, client_{client}, provider_{client.settings()}, is_staff_{is_for_staff(*c_)},
        site_{is_staff_ ? provider_.console_url : provider_.public_url}, cookies_{site_} {}

  void start() {
    constexpr std::size_t return_bytes_max = 300;
    if (auto to = c_->req.parameter("to").value_or(""); to.size() <= return_bytes_max && may_return_to(to))
      return_to_ = std::move(to);
    // The cookie must be set on the host that the provider redirects to. A proxy may hide that host, so this is tried once.
    if (!site_.ends_with("//" + ascii_lower_case(c_->req.host)) && !c_->req.parameter("moved"))
      return start_again();
    client_.with_metadata(on_bridge<result<login::provider_metadata>>(&sign_in_step::send_to_provider));
  }

  void finish() {
    auto state = c_->req.parameter("state").value_or("");
    auto attempt =
        b_.auth().logins().open_attempt(use(), cookies_.get(c_->req, attempt_cookie(state)), b_.clock().wall());
    if (!attempt || attempt->provider != provider_.name || !crypto::equal_secrets(attempt->state, state))
      return give_up("expired");
    return_to_ = attempt->return_to;
    response_.field("Set-Cookie", cookies_.remove(attempt_cookie(state)));
    if (auto code = c_->req.parameter("code"); code && !c_->req.parameter("error"))
      return client_.finish({std::move(*attempt), redirect_uri(), std::move(*code), c_->req.parameter("iss")},
                            on_bridge<result<login::verified_user>>(&sign_in_step::sign_in));
    auto why = c_->req.parameter("error").value_or("");
    auto reason = login::error_text(why, c_->req.parameter("error_description").value_or(""));
    if (why == "access_denied") {
      log_refused_sign_in(b_, provider_.name, "the provider returns the error " + reason);
      return refuse_account("denied");
    }
    bool is_down = why == "temporarily_unavailable" || why == "server_error";
    fail({is_down ? errc::identity_provider_unavailable : errc::token_invalid,
          "the provider returns " + (reason.empty() ? "no code" : "the error " + reason)});
  }

private:
  auth::login_use use() const { return is_staff_ ? auth::login_use::staff : auth::login_use::buyer; }

  std::string redirect_uri() const { return provider_.url(is_staff_) + "/callback"; }

  bool may_return_to(std::string_view to) const {
    auto path = to.starts_with("http") ? to.find('/', std::string_view{"https://"}.size()) : 0;
    return path != std::string_view::npos && net::is_own_path(to.substr(path)) &&
           (path == 0 || (!is_staff_ && b_.origins().lists(to.substr(0, path), provider_.name)));
  }

  void start_again() { redirect(provider_.url(is_staff_) + "/start?moved=1&to=" + percent_encoded(return_to_)); }

  /// Several tabs can sign in at once, but abandoned attempts must not fill the browser's request. So there are few cookies, and a
  /// state begins with the digit of its own.
  static std::string attempt_cookie(const std::string& state) { return "sluice_sign_in_" + state.substr(0, 1); }

  std::string with_free_cookie(const std::string& state) const {
    for (char digit = '0'; digit <= '9'; ++digit)
      if (cookies_.get(c_->req, attempt_cookie({digit})).empty())
        return digit + state;
    return std::to_string(state.front() % 10) + state;
  }

  /// See `signed_out_cookie`. A login that has ended counts as a sign-out.
  std::string sign_out_record() const {
    bool has_ended = !is_staff_ && !cookies_.get(c_->req, login_cookie).empty() && !cookie_login(b_, c_->req);
    return has_ended ? "1" : std::string{cookies_.get(c_->req, signed_out_cookie)};
  }

  std::string provider_mark() const { return '[' + provider_.name + ']'; }

  /// The provider may still have a session of the person before.
  bool follows_another_login() const {
    auto record = sign_out_record();
    return !record.empty() && record.find(provider_mark()) == std::string::npos;
  }

  /// A callback for any thread. It moves the step, which must end on the bridge's thread.
  template <class Value>
  std::function<void(const Value&)> on_bridge(void (sign_in_step::*then)(const Value&)) {
    return [&context = b_.context(), held = std::make_shared<std::shared_ptr<sign_in_step>>(shared_from_this()),
            then](const Value& value) {
      asio::post(context, [self = std::move(*held), then, value] { ((*self).*then)(value); });
    };
  }

  void send_to_provider(const result<login::provider_metadata>& metadata) {
    if (!metadata)
      return give_up("unavailable");
    auto now = b_.clock().wall();
    auto attempt = auth::login_attempt::begin(provider_.name, return_to_, now);
    attempt.state = with_free_cookie(attempt.state);
    response_.field("Set-Cookie",
                    cookies_.set(attempt_cookie(attempt.state), b_.auth().logins().seal_attempt(use(), attempt),
                                 std::chrono::ceil<std::chrono::seconds>(attempt.expires - now)));
    redirect(login::authorization_url(provider_, *metadata, attempt, redirect_uri(), follows_another_login()));
  }

  void sign_in(const result<login::verified_user>& user) {
    if (!user)
      return fail(user.why());
    auto now = b_.clock().wall();
    auto settings = provider_;
    if (is_staff_) // they may lack the buyers' claim, such as a student number
      settings.user_claim = "sub";
    auto in_use = claims_in_use_at(b_, provider_.name);
    report_claims(login::why_claims_are_ignored(provider_, user->claims, in_use));
    auto who = login::login_from(settings, user->claims, now, [&in_use] { return in_use; });
    if (!who) {
      report_claims(who.why().detail);
      return fail(who.why());
    }
    who->ref.serial = b_.services().models.ended().serial();
    auto unverified = is_staff_ ? why_address_is_ignored(*who, user->claims) : "";
    report_claims(unverified);
    if (is_staff_ && staff_principal(*who, b_.services().models.catalogue(), now).grants.empty()) {
      log_refused_sign_in(b_, provider_.name,
                          !unverified.empty()
                              ? unverified
                              : "no entry of `sluicectl staff list` matches the person's claims, which are:" +
                                    claim_names(*who));
      return refuse_account(unverified.empty() ? "no-role" : "unverified");
    }
    if (is_staff_ && !follows_another_login() &&
        login::may_predate(user->claims, staff_revoked_at(b_.services().models, *who), now)) {
      response_.field("Set-Cookie", cookies_.mark_signed_out());
      return start_again();
    }
    auto sealed = b_.auth().logins().seal(use(), *who);
    response_.field("Set-Cookie", is_staff_ ? staff_cookie(sealed) : cookies_.set(login_cookie, sealed));
    constexpr std::size_t cookie_bytes_max = 3'000; // nginx allows a response 4 096 bytes of header fields
    bool has_room = sealed.size() + user->id_token.size() <= cookie_bytes_max;
    response_.field("Set-Cookie", id_token_cookie(provider_, is_staff_, has_room ? user->id_token : ""));
    if (follows_another_login())
      response_.field("Set-Cookie", cookies_.mark_signed_out(sign_out_record() + provider_mark()));
    redirect(net::is_own_path(return_to_) ? page() + "#/signed-in/" + percent_encoded(return_to_) : return_to_);
  }

  void report_claims(const std::string& why) {
    if (!why.empty())
      client_.problems().set(login::problem::claims, why);
  }

  std::string why_address_is_ignored(const auth::login& who, const json::document& claims) const {
    auto catalogue = b_.services().models.catalogue();
    domain::staff_match own{provider_.name, "email",
                            who.email.empty() ? ascii_lower_case(claims.text_of("email")) : who.email};
    for (const auto& key : catalogue->keys)
      if (key.terms.staff == own && !who.is_email_verified)
        return "the provider has not verified the address of the staff entry " + key.name +
               ", so it gives no role; use `staff add --claim`, or the login's option `trust-email`";
    return {};
  }

  static std::string claim_names(const auth::login& who) {
    std::string names;
    for (const auto& claim : who.claims.fields)
      names += ' ' + on_one_line(claim.name);
    return names;
  }

  std::string staff_cookie(const std::string& sealed) const {
    return std::string{authenticator::staff_login_cookie} + '=' + sealed +
           "; Max-Age=60; Path=/admin/v1/session; HttpOnly; SameSite=Strict" +
           (site_.starts_with("https:") ? "; Secure" : "");
  }

  std::string page() const { return site_ + (is_staff_ ? "/admin" : "/"); }

  void fail(const error& why) {
    log_refused_sign_in(b_, provider_.name, why.detail);
    why.code == errc::identity_provider_unavailable ? give_up("unavailable") : refuse_account("refused");
  }

  /// The next attempt asks for the account, or the provider would return the same one.
  void refuse_account(const std::string& reason) {
    response_.field("Set-Cookie", cookies_.mark_signed_out());
    give_up(reason);
  }

  void give_up(const std::string& reason) {
    redirect(page() + "#/sign-in-failed/" + reason + '/' + provider_.name + '/' + percent_encoded(return_to_));
  }

  void redirect(const std::string& url) {
    response_.status = 303;
    response_.field("Location", url).field("Referrer-Policy", "no-referrer");
    b_.answer(c_, std::move(response_));
  }

  bridge& b_;
  call_ptr c_;
  login::oidc_client& client_;
  const login::provider_settings& provider_;
  bool is_staff_;
  std::string site_;
  site_cookies cookies_;
  std::string return_to_ = "/"; // what follows the # of the page's address, or a URL on a listed origin
  net::response response_;
};

template <void (sign_in_step::*Step)()>
void run_sign_in(bridge& b, const call_ptr& c) {
  auto* client = login_client(b, c->parameters.front());
  if (client == nullptr)
    return b.fail(c, errc::not_found, "this node has no such login; add its section [login.NAME] to the configuration");
  if (b.has_secrets(c))
    (*std::make_shared<sign_in_step>(b, c, *client).*Step)();
}

/// Opens the answer, with those of the node's logins that are `in_use`.
void write_logins(json::json_writer& w, bridge& b, const std::set<std::string>& in_use) {
  w.begin_object().key("logins").begin_array();
  for (const auto* client : b.services().node.logins)
    if (const auto& provider = client->settings(); in_use.contains(provider.name))
      w.begin_object().field("name", provider.name).field("label", provider.label).end_object();
  w.end_array();
}

void list_buyer_logins(bridge& b, const call_ptr& c) {
  std::set<std::string> in_use;
  bool sends_mail = false;
  for (const auto& event : b.services().models.all())
    if (auto plan = event->summary()) {
      const auto& d = plan->definition();
      in_use.insert(d.provider.login);
      sends_mail = sends_mail || has_mail_logins(d);
    }
  std::string text;
  json::json_writer w{text};
  write_logins(w, b, in_use);
  w.field("linkByMail", sends_mail && !public_url_of(b).empty()).end_object();
  b.answer_json(c, 200, std::move(text));
}

void list_staff_logins(bridge& b, const call_ptr& c) {
  std::set<std::string> in_use;
  auto catalogue = b.services().models.catalogue();
  for (const auto& key : catalogue->keys)
    in_use.insert(key.terms.staff.login);
  std::string text;
  json::json_writer w{text};
  write_logins(w, b, in_use);
  w.end_object();
  b.answer_json(c, 200, std::move(text));
}

} // namespace

std::vector<route> sign_in_routes() {
  using enum boost::beast::http::verb;
  using kind = body_kind;
  return {
      {get, "/api/v1/logins", kind::none, {}, list_buyer_logins},
      {get, "/api/v1/logins/{login}/start", kind::none, {}, run_sign_in<&sign_in_step::start>},
      {get, "/api/v1/logins/{login}/callback", kind::none, {}, run_sign_in<&sign_in_step::finish>},
      {get, "/admin/v1/logins", kind::none, {}, list_staff_logins},
      {get, "/admin/v1/logins/{login}/start", kind::none, {}, run_sign_in<&sign_in_step::start>},
      {get, "/admin/v1/logins/{login}/callback", kind::none, {}, run_sign_in<&sign_in_step::finish>},
  };
}

} // namespace sluice::http::routes
