// Tax that is included in a price, and the booking fee. Feature level 6.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace sluice::domain {

/// Rates are in thousandths of a percent: 8 875 is 8.875 %.
constexpr std::uint32_t tax_rate_max = 100'000;

struct tax_rule {
  std::uint32_t rate = 0;
  std::string exemption = {}; // with a rate of 0: why no tax is due, for receipts

  static void fields(auto& m, auto& f) { f(1, m.rate)(2, m.exemption); }

  friend bool operator==(const tax_rule&, const tax_rule&) = default;
};

/// Added to the price of every ticket that is not free.
struct booking_fee {
  std::int64_t amount = 0;
  std::string name = {};                      // empty: the usual words, in the buyer's language
  std::optional<tax_rule> tax = std::nullopt; // empty: that of the ticket

  static void fields(auto& m, auto& f) { f(1, m.amount)(2, m.name)(3, m.tax); }

  friend bool operator==(const booking_fee&, const booking_fee&) = default;
};

/// What one item's price includes. It is fixed with the price, so a later event file changes no receipt.
struct price_breakdown {
  std::uint32_t tax_rate = 0;
  std::int64_t fee = 0;
  std::uint32_t fee_tax_rate = 0;

  static void fields(auto& m, auto& f) { f(1, m.tax_rate)(2, m.fee)(3, m.fee_tax_rate); }

  friend auto operator<=>(const price_breakdown&, const price_breakdown&) = default;
};

/// The part of an amount that is for tickets, or for fees, at one rate.
struct amount_share {
  bool is_fee = false;
  std::uint32_t tax_rate = 0;
  std::int64_t amount = 0;

  static void fields(auto& m, auto& f) { f(1, m.is_fee)(2, m.tax_rate)(3, m.amount); }

  friend bool operator==(const amount_share&, const amount_share&) = default;
};

/// The tax that `gross` includes, rounded half up. `gross` must not be negative.
std::int64_t tax_in(std::int64_t gross, std::uint32_t rate);

/// "19", "5.5" or "8.875".
std::string tax_rate_text(std::uint32_t rate);
/// Reads a percentage such as "19", "5,5" or "7.7 %". Empty if it is none, is above 100 or has more than three decimals.
std::optional<std::uint32_t> tax_rate_from(std::string_view text);

} // namespace sluice::domain
