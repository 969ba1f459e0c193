#include "api/http/public/payment_request.hpp"

#include "actors/payments/card_names.hpp"
#include "api/http/public/contact_request.hpp"
#include "base/core/text/ascii.hpp"
#include "base/core/text/text_id.hpp"
#include "base/i18n/language.hpp"
#include "base/json/times.hpp"
#include "domain/model/definition/lookups.hpp"
#include "formats/languages/event_languages.hpp"
#include "services/payments/account_directory.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <utility>

namespace sluice::http {

namespace {

void check_card(json::object_reader& r, const payment_request& p) {
  bool digits = std::all_of(p.card.begin(), p.card.end(), [](char x) { return x >= '0' && x <= '9'; });
  if (!p.token.empty() && !p.card.empty())
    r.fail("token", "replaces the card number: send only one of them");
  else if (!p.token.empty() && !actors::is_card_token(p.token))
    r.fail("token", "must be a token that the payment provider issued for the card");
  else if (p.token.empty() && p.card.empty())
    r.fail("card", "is required with the method \"card\", or a token", errc::missing_field);
  else if (p.token.empty() && (!digits || p.card.size() < 12 || p.card.size() > 19))
    r.fail("card", "must be 12 to 19 digits");
}

void check_redirect(json::object_reader& r, const payment_request& p) {
  constexpr std::size_t url_bytes_max = 1024;
  // It goes into a Location header. Browsers read a backslash as a slash.
  bool is_plain =
      std::all_of(p.return_url.begin(), p.return_url.end(), [](char x) { return x > ' ' && x < 0x7F && x != '\\'; });
  if (!is_plain || p.return_url.size() > url_bytes_max)
    r.fail("returnUrl", "must be a percent-encoded URL of at most 1024 characters");
}

/// Scheme, host and port, as written.
std::string_view origin_of_url(std::string_view url) {
  auto scheme = url.find("://");
  return scheme == std::string_view::npos ? std::string_view{} : url.substr(0, url.find_first_of("/?#", scheme + 3));
}

/// Browsers leave out the scheme's default port, and write the host in lower case.
std::string canonical_origin(std::string_view url) {
  auto origin = ascii_lower_case(origin_of_url(url));
  std::string_view usual_port = origin.starts_with("https:") ? ":443" : ":80";
  if (origin.ends_with(usual_port))
    origin.resize(origin.size() - usual_port.size());
  return origin;
}

bool may_return_to(std::string_view url, std::string_view public_url, const domain::event_definition& event) {
  auto origin = canonical_origin(url);
  auto is_same = [&](std::string_view allowed) { return origin == canonical_origin(allowed); };
  return !origin.empty() && (is_same(public_url) || std::any_of(event.origins.begin(), event.origins.end(), is_same));
}

/// "Hamlet, 2030-06-21 20:00", within what every provider accepts.
std::string order_title(const domain::event_definition& event, const std::string& language) {
  constexpr std::size_t bytes_max = 100;
  constexpr std::size_t up_to_minutes = 16;
  auto date = ", " + json::zoned_text(event.starts_at, event.time_zone).substr(0, up_to_minutes);
  std::ranges::replace(date, 'T', ' ');
  if (!json::is_time_zone(event.time_zone))
    date += " UTC";
  return domain::clipped(event.name.empty() ? event.id : languages::local_name(event, language, event.name),
                         bytes_max - date.size()) +
         date;
}

result<domain::checkout_terms> checkout_for(const payment_request& request, const std::string& public_url,
                                            const domain::event_definition& event, const reservation_id& id) {
  if (public_url.empty())
    return error{errc::payment_unavailable, "the provider could not send the buyer back, because this node has no "
                                            "public URL; its operator must set public-url"};
  if (!request.return_url.empty() && !may_return_to(request.return_url, public_url, event))
    return error{errc::bad_value, "returnUrl must be on " + canonical_origin(public_url) +
                                      " or on one of the origins in the event's file"};
  domain::checkout_terms terms;
  terms.return_url =
      public_url + "/api/v1/payments/" + payments::label_of_account(event.payment) + "/return/" + to_text(id);
  terms.continue_url = request.return_url.empty() ? public_url + "/#/return/" + event.id : request.return_url;
  terms.title = order_title(event, request.contact.language);
  terms.language = request.language;
  terms.states_tax = event.fee.tax || std::ranges::any_of(event.categories, [&event](const auto& category) {
                       return domain::tax_in_category(event, category) != domain::tax_rule{};
                     });
  terms.window = std::chrono::seconds{event.checkout_seconds};
  return terms;
}

} // namespace

payment_request read_payment_request(const json::document& body, const views::plan_view& plan,
                                     std::vector<json::document_error>& mistakes) {
  json::object_reader r{body, "", mistakes};
  payment_request p;
  std::string method;
  r.read("method", method, true).read("card", p.card).read("token", p.token);
  r.read("returnUrl", p.return_url);
  p.contact = routes::read_contact(r, plan);
  p.contact.name = routes::read_buyer_name(r, plan);
  p.language = i18n::canonical_tag(body.text_of("language"));
  if (method == "card") {
    p.method = domain::payment_method::card;
    check_card(r, p);
  } else if (method == "redirect" || method == "free") {
    p.method = method == "free" ? domain::payment_method::free : domain::payment_method::redirect;
    if (!p.card.empty() || !p.token.empty())
      r.fail(p.card.empty() ? "token" : "card", "is only allowed with the method \"card\"");
  } else if (mistakes.empty()) {
    r.fail("method", R"(must be "card", "redirect" or "free")");
  }
  if (p.method == domain::payment_method::redirect)
    check_redirect(r, p);
  else if (!p.return_url.empty())
    r.fail("returnUrl", "is only allowed with the method \"redirect\"");
  r.finish();
  return p;
}

result<payment_terms> terms_of(const payment_request& request, const payments::account_directory* accounts,
                               const domain::event_definition& event, const reservation_id& id) {
  if (event.pays_externally())
    return error{errc::method_not_accepted,
                 "this event is paid in the organiser's shop, whose server books the hold; continue there"};
  if (event.contact == domain::contact_policy::required && request.contact.email.empty())
    return error{errc::missing_field, "this event needs the buyer's e-mail address as `email`"};
  if (event.buyer_name == domain::contact_policy::required && request.contact.name.empty())
    return error{errc::missing_field, "this event needs the buyer's name as `name`"};
  payment_terms terms;
  terms.account.name = event.payment;
  if (request.method == domain::payment_method::free)
    return terms;
  auto account = accounts != nullptr ? accounts->find(event.payment) : nullptr;
  if (!account && !event.payment.empty())
    return error{errc::payment_unavailable, "this node has no payment account \"" + event.payment +
                                                "\"; its operator must add it to the node's configuration"};
  bool redirects = account && account->settings.redirects();
  if (redirects != (request.method == domain::payment_method::redirect))
    return error{errc::method_not_accepted,
                 redirects ? "this event is paid on the provider's page; use the method \"redirect\""
                           : "this event is paid by card; use the method \"card\""};
  if (account)
    terms.account.mode = account->settings.mode;
  if (redirects) {
    auto checkout = checkout_for(request, accounts->public_url(), event, id);
    if (!checkout)
      return checkout.why();
    terms.checkout = std::move(*checkout);
  }
  return terms;
}

views::payment_offer offer_of(const payments::account_directory* accounts, const domain::event_definition& event) {
  if (event.pays_externally())
    return {domain::payment_method::external, false};
  if (accounts == nullptr)
    return {domain::payment_method::card, true};
  // Without the named account, a page should not ask for a card number that nobody can use.
  auto account = accounts->find(event.payment);
  bool redirects = account ? account->settings.redirects() : !event.payment.empty();
  return {redirects ? domain::payment_method::redirect : domain::payment_method::card,
          accounts->is_test(event.payment)};
}

std::string with_parameters(std::string_view url, std::string_view parameters) {
  auto fragment = std::min(url.find('#'), url.size());
  std::string joined{url.substr(0, fragment)};
  if (!joined.ends_with('?') && !joined.ends_with('&'))
    joined += joined.find('?') == std::string::npos ? '?' : '&';
  return joined.append(parameters).append(url.substr(fragment));
}

bool asks_for_a_part(const net::request& r) {
  constexpr auto words = std::to_array<std::string_view>({"seat", "seats", "area", "quantity", "amount", "items"});
  if (std::any_of(words.begin(), words.end(), [&](auto word) { return r.parameter(word).has_value(); }))
    return true;
  if (r.body.empty())
    return false;
  auto body = json::parse_json(r.body);
  if (!body || body->is != json::document::kind::object)
    return !body || body->is != json::document::kind::null;
  return std::any_of(body->fields.begin(), body->fields.end(), [&](const auto& field) {
    auto name = ascii_lower_case(field.name);
    return std::any_of(words.begin(), words.end(), [&](auto word) { return name.find(word) != std::string::npos; });
  });
}

} // namespace sluice::http
