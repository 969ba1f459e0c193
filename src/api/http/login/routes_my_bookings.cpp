// All that a buyer has, across events, and saving a selection for it.
#include "api/http/cors.hpp"
#include "api/http/login/address_check.hpp"
#include "api/http/login/buyer_login.hpp"
#include "api/http/login/given_tokens.hpp"
#include "api/http/login/revocation.hpp"
#include "api/http/signed_identity.hpp"
#include "base/core/text/ascii.hpp"
#include "base/core/text/text_id.hpp"
#include "platform/rpc/buyers.hpp"
#include "platform/views/json/holdings_view.hpp"
#include "platform/views/json/returned_items.hpp"
#include "platform/views/json/wanted_items.hpp"

#include <boost/asio/post.hpp>

#include <algorithm>

namespace sluice::http::routes {

namespace {

/// Whether one user id is one person in both events.
bool share_users(const domain::event_definition& a, const domain::event_definition& b) {
  return !a.series.id.empty() && a.series.id == b.series.id && a.has_verified_users() && a.identity == b.identity &&
         a.identity_key == b.identity_key && a.provider == b.provider;
}

void keep_address(domain::buyer_holdings& own, const std::string& email) {
  std::vector<std::string> addresses;
  for (const auto& booking : own.bookings)
    addresses.push_back(booking.email);
  if (!has_offers_of(email, own.offer_email, addresses))
    own.entries.clear();
  std::erase_if(own.bookings, [&](const auto& booking) { return ascii_lower_case(booking.email) != email; });
  own.selection.clear();
}

class bookings_request {
public:
  bookings_request(bridge& b, call_ptr c, std::optional<auth::login> login, std::vector<given_token> tokens)
      : b_{b}, c_{std::move(c)}, login_{std::move(login)}, tokens_{std::move(tokens)} {
    std::erase_if(tokens_, [](const given_token& token) { return !token.who.address.empty(); });
  }

  std::vector<std::string> users() const {
    std::vector<std::string> all;
    all.reserve(tokens_.size() + 1);
    for (const auto& token : tokens_)
      all.push_back(token.who.user);
    if (login_ && !login_->provider.empty())
      all.push_back(login_->user);
    return all;
  }

  std::string email() const { return login_ && login_->provider.empty() ? login_->email : std::string{}; }

  void answer(rpc::found_holdings found) {
    constexpr std::size_t events_max = 200;
    std::string text;
    json::json_writer w{text};
    w.begin_object().key("events").begin_array();
    std::size_t listed = 0;
    for (auto own = found.all.rbegin(); own != found.all.rend(); ++own) {
      auto view = b_.services().models.find(own->event);
      auto summary = view ? view->summary() : nullptr;
      auto token = summary ? token_for(*own, *summary) : std::nullopt;
      if (is_link_revoked_)
        return refuse_link();
      auto plan = token && listed < events_max ? view->plan() : nullptr;
      found.is_incomplete = found.is_incomplete || (summary ? token && !plan : b_.services().models.exists(own->event));
      if (plan && views::keep_current(*own, *view, b_.clock().wall())) {
        views::write_holdings(w, *view, *plan, *own, *token);
        ++listed;
      }
    }
    w.end_array().field("incomplete", found.is_incomplete).end_object();
    b_.answer_json(c_, 200, std::move(text));
  }

private:
  void refuse_link() {
    c_->extra_fields += "Set-Cookie: " + site_cookies{public_url_of(b_)}.remove(login_cookie) + "\r\n";
    b_.fail(c_, errc::login_required, "the login has ended; ask for a new link");
  }

  /// The token that reaches these holdings, which it reduces to what the caller may see. Empty: they are somebody else's.
  std::optional<std::string> token_for(domain::buyer_holdings& own, const views::plan_view& event) {
    const auto& d = event.definition();
    if (is_for_other_origin_ && !lists_origin(d, c_->req.origin))
      return std::nullopt;
    auto issue = [&](const auth::login_ref& login, const std::string& address) {
      auto who = b_.auth().buyer_claims(event, own.user, login);
      who.address = address;
      return has_ended(b_.services().models, who) ? std::nullopt : std::optional{b_.auth().tokens().sign(who)};
    };
    for (const auto& token : tokens_)
      if (token.who.user == own.user && token.who.event == own.event)
        return token.text;
    if (login_ && !login_->provider.empty() && login_->provider == d.provider.login && login_->user == own.user)
      return issue(login_->ref, {});
    for (const auto& [text, who] : tokens_) {
      bool reaches_series = who.login && !who.login.is_for_one_event;
      auto view = reaches_series && who.user == own.user ? b_.services().models.find(who.event) : nullptr;
      if (auto other = view ? view->summary() : nullptr; other && share_users(other->definition(), d))
        return issue(who.login, {});
    }
    if (email().empty() || !has_mail_logins(d))
      return std::nullopt;
    keep_address(own, email());
    auto token = issue(login_->ref, email());
    const auto& models = b_.services().models; // a limited key ends only the tokens for its own event
    is_link_revoked_ =
        !token && !(own.bookings.empty() && own.entries.empty()) &&
        login_->ref.serial < models.ended().revocation_of(customer_subject(models, own.event, own.user)).serial;
    return token;
  }

  bridge& b_;
  call_ptr c_;
  std::optional<auth::login> login_;
  std::vector<given_token> tokens_;
  bool is_for_other_origin_ = is_from_listed_origin(b_.origins(), c_->req);
  bool is_link_revoked_ = false; // a customer with its address was signed out
};

void list_my_bookings(bridge& b, const call_ptr& c) {
  auto tokens = read_given_tokens(b, c);
  if (!tokens)
    return;
  auto login = acting_login(b, c->req);
  if (!login && !c->req.csrf_token.empty())
    return b.fail(c, errc::login_required, "the login has ended; sign in again");
  auto request = std::make_shared<bookings_request>(b, c, std::move(login), std::move(*tokens));
  // The callback moves the request, which must end on the bridge's thread.
  auto held = std::make_shared<decltype(request)>(request);
  b.services().node.buyers->find(request->users(), request->email(), [&b, held](rpc::found_holdings found) {
    asio::post(b.context(),
               [own = std::move(*held), found = std::move(found)]() mutable { own->answer(std::move(found)); });
  });
}

/// `seen` has the client's digest of each area's terms. Both are ids, so that it carries no free text into the feed.
void check_seen_terms(json::object_reader& r) {
  auto is_valid = [](const json::document_field& f) {
    return is_valid_name(f.name) && f.value.is == json::document::kind::string && is_valid_name(f.value.text);
  };
  const auto* seen = r.take("seen", json::document::kind::object);
  if (seen != nullptr && !std::ranges::all_of(seen->fields, is_valid))
    r.fail("seen", "must map area ids to digests of up to 64 letters, digits and . _ ~ -");
}

void save_own_selection(bridge& b, const call_ptr& c) {
  if (!c->plan->definition().has_verified_users() || !c->who.address.empty())
    return b.fail(c, errc::action_not_allowed, "a selection is saved only for users of identity keyed or signed");
  auto body = json_body(c->req, b.limits());
  if (!body)
    return b.fail(c, body.why());
  domain::save_selection command;
  if (!body->fields.empty()) {
    std::vector<json::document_error> mistakes;
    json::object_reader r{*body, "", mistakes};
    r.take("items", json::document::kind::array);
    r.take("best", json::document::kind::object);
    check_seen_terms(r);
    r.finish();
    auto hold = *body;
    std::erase_if(hold.fields, [](const json::document_field& f) { return f.name == "seen"; });
    auto wanted = mistakes.empty() ? views::wanted_hold_of(*c->plan, hold, mistakes) : error{};
    if (!b.accept(c, mistakes))
      return;
    if (!wanted)
      return b.fail(c, wanted.why());
    command.selection = json::canonical_json(views::in_request_form(*body));
  }
  if (command.selection.size() > domain::save_selection::bytes_max)
    return b.fail(c, errc::too_many_seats, "the selection is too long; name fewer seats or items");
  b.partitions().propose(session_of(c), command, [&b, c](const domain::reply& reply, log_index) {
    if (const auto* why =
            std::get_if<domain::refusal>(&reply)) // the limit on saves also bounds the records of identities
      return b.fail(c, *why);
    after_noting_identity(b, c, [&b, c] { answer_done(b, c, domain::done{}); });
  });
}

} // namespace

std::vector<route> my_booking_routes() {
  using enum boost::beast::http::verb;
  constexpr preconditions buyer{
      .event = true, .token = token_need::any, .may_be_expired = true, .limit = domain::limited_call::poll};
  return {
      {post, "/api/v1/me/bookings", body_kind::optional_json, {}, list_my_bookings},
      {put, "/api/v1/events/{event}/selection", body_kind::json, {}, save_own_selection, buyer},
  };
}

} // namespace sluice::http::routes
