#include "services/payments/adapters/stripe_amounts.hpp"

#include "domain/model/money.hpp"
#include "services/payments/adapters/request_writing.hpp"

#include <utility>

namespace sluice::payments::adapters::stripe {

namespace {

/// ISO 4217 gives these no decimals, but Stripe takes them in hundredths.
bool is_sent_in_hundredths(std::string_view currency) {
  return currency == "ISK" || currency == "UGX";
}

/// ISO 4217 gives it two decimals, and Stripe none.
bool is_sent_whole(std::string_view currency) {
  return currency == "MGA";
}

/// The smallest charge of an account that settles in the currency, in minor units.
constexpr std::pair<std::string_view, std::int64_t> smallest_charges[] = {
    {"AED", 200}, {"ARS", 50},    {"AUD", 50},  {"BRL", 50},  {"CAD", 50}, {"CHF", 50},     {"COP", 50}, {"CZK", 1'500},
    {"DKK", 250}, {"EUR", 50},    {"GBP", 30},  {"HKD", 400}, {"IDR", 50}, {"HUF", 17'500}, {"ILS", 50}, {"INR", 50},
    {"JPY", 50},  {"KRW", 50},    {"MYR", 200}, {"NOK", 300}, {"NZD", 50}, {"MXN", 1'000},  {"PHP", 50}, {"PLN", 200},
    {"RON", 200}, {"THB", 1'000}, {"SEK", 300}, {"SGD", 50},  {"USD", 50}, {"ZAR", 50}};

std::string money_text(std::int64_t amount, std::string_view currency) {
  return domain::amount_text(amount, currency).append(" ").append(currency);
}

} // namespace

result<std::int64_t> to_stripe_units(std::int64_t amount, std::string_view currency) {
  auto decimals = domain::decimals_of(currency);
  if (!decimals || *decimals > 3)
    return error{errc::bad_value, "Stripe does not take this currency; use another one"};
  if (amount < 0 || amount > provider_amount_max / 100)
    return error{errc::bad_value, "Stripe does not take an amount of this size"};
  std::int64_t step = is_sent_whole(currency) ? 100 : *decimals == 3 ? 10 : 1;
  if (amount % step != 0)
    return error{errc::bad_value, "Stripe cannot charge " + money_text(amount, currency) + "; use multiples of " +
                                      money_text(step, currency)};
  return is_sent_in_hundredths(currency) ? amount * 100 : is_sent_whole(currency) ? amount / 100 : amount;
}

std::optional<std::int64_t> from_stripe_units(std::optional<std::int64_t> amount, std::string_view currency) {
  if (amount && is_sent_in_hundredths(currency))
    return *amount % 100 == 0 ? std::optional{*amount / 100} : std::nullopt;
  if (amount && is_sent_whole(currency))
    return *amount <= provider_amount_max / 100 ? std::optional{*amount * 100} : std::nullopt;
  return amount;
}

std::string doubt_about_amount(std::int64_t amount, std::string_view currency) {
  if (auto units = to_stripe_units(amount, currency); !units)
    return units.why().detail;
  for (const auto& [name, smallest] : smallest_charges)
    if (name == currency && amount > 0 && amount < smallest)
      return "Stripe's minimum charge is " + money_text(smallest, currency) + ", so it refuses an order of " +
             money_text(amount, currency) + "; raise the price or make it free";
  return {};
}

} // namespace sluice::payments::adapters::stripe
