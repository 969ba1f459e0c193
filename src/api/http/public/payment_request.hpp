// Reads a buyer's request to pay, and matches it with the way that the event takes payments. No I/O.
#pragma once

#include "base/core/result.hpp"
#include "base/json/document.hpp"
#include "base/net/request.hpp"
#include "domain/model/definition/event_definition.hpp"
#include "platform/views/json/views.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::payments {
class account_directory;
} // namespace sluice::payments

namespace sluice::http {

struct payment_request {
  domain::payment_method method{};
  std::string card;       // the card number, or empty
  std::string token;      // or the provider's one-time token for the card
  std::string return_url; // with `redirect`; empty: the buyer pages
  std::string language;   // with `redirect`; empty: the provider chooses
  domain::buyer_contact contact;
};

payment_request read_payment_request(const json::document& body, const views::plan_view& plan,
                                     std::vector<json::document_error>& mistakes);

/// What the bridge adds to `pay_hold`.
struct payment_terms {
  domain::payment_account account;
  std::optional<domain::checkout_terms> checkout;
};

/// An error: the event does not take this method, the return URL is foreign, or this node lacks the account or the public
/// URL. `accounts` may be null, as in node_services.
result<payment_terms> terms_of(const payment_request& request, const payments::account_directory* accounts,
                               const domain::event_definition& event, const reservation_id& id);

views::payment_offer offer_of(const payments::account_directory* accounts, const domain::event_definition& event);

/// Appends `parameters` ("a=1&b=2") to the URL's query, before any fragment.
std::string with_parameters(std::string_view url, std::string_view parameters);

/// Whether the sender of a cancellation may mean only a part of the reservation: its query or body names seats, places or an
/// amount, or the body is no JSON object.
bool asks_for_a_part(const net::request& r);

} // namespace sluice::http
