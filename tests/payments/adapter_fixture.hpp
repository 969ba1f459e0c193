// Requests and accounts for the tests of the payment adapters.
#pragma once

#include "base/core/text/text_id.hpp"
#include "services/payments/adapter.hpp"

#include <algorithm>

namespace sluice::test::adapter_fixture {

constexpr auto now = wall_time_from_ms(1'800'000'000'000); // 2027-01-15T08:00:00Z

inline reservation_id reservation(std::uint8_t number = 7) {
  reservation_id id;
  id.bytes[19] = number;
  return id;
}

inline std::string reference(std::uint8_t number = 7) {
  return to_text(reservation(number));
}

inline payments::account_settings account_of(payments::provider_kind provider, const std::string& url,
                                             const std::string& secret) {
  payments::account_settings account;
  account.provider = provider;
  account.url = url;
  account.secret = secret;
  account.mode = domain::account_mode::test;
  return account;
}

inline actors::provider_request act(domain::charge_step step, const std::string& currency = "EUR") {
  actors::provider_request r;
  r.reservation = reservation();
  r.step = step;
  r.amount = 5'000;
  r.currency = currency;
  if (step == domain::charge_step::open) {
    r.metadata = "sale=concert.9f86d081884c7d65; seats=A-1-1,A-1-2";
    r.details.created = now;
    r.details.checkout =
        domain::checkout_terms{"https://tickets.example/api/v1/payments/shop/return/" + reference(),
                               "https://tickets.example/", "Concert & more", "", std::chrono::minutes{10}};
  }
  return r;
}

inline actors::provider_request as_read(actors::provider_request r) {
  r.inquire = true;
  return r;
}

inline actors::provider_request as_partial(actors::provider_request r, std::uint32_t number, std::int64_t amount) {
  r.details.refund_number = number;
  r.amount = amount;
  r.is_partial = true;
  return r;
}

/// Empty if the call has no such header.
inline std::string header(const payments::http_call& call, const std::string& name) {
  for (const auto& line : call.headers)
    if (line.starts_with(name + ": "))
      return line.substr(name.size() + 2);
  return {};
}

/// JSON with single quotes, in which `$R` stands for the reservation.
inline std::string json_text(std::string text) {
  std::replace(text.begin(), text.end(), '\'', '"');
  for (auto at = text.find("$R"); at != std::string::npos; at = text.find("$R", at))
    text.replace(at, 2, reference());
  return text;
}

inline payments::http_reply reply(unsigned status, const std::string& body,
                                  std::map<std::string, std::string> headers = {}) {
  return {status, std::move(headers), json_text(body)};
}

inline payments::query_reader query_of(std::map<std::string, std::string, std::less<>> parameters) {
  return [parameters = std::move(parameters)](std::string_view name) {
    auto found = parameters.find(name);
    return found == parameters.end() ? std::nullopt : std::make_optional(found->second);
  };
}

/// The metadata of an order of many seats.
inline std::string many_seats(int count, const std::string& block) {
  std::string text = "sale=concert.9f86d081884c7d65; seats=";
  for (int seat = 1; seat <= count; ++seat)
    text.append(seat > 1 ? "," : "").append(block).append("-1-").append(std::to_string(seat));
  return text;
}

} // namespace sluice::test::adapter_fixture
