#include "domain/model/billing/tax.hpp"

#include "base/core/text/edited_text.hpp"

#include <algorithm>

namespace sluice::domain {

namespace {

constexpr std::uint32_t rate_units_per_percent = 1'000;
constexpr std::size_t rate_decimals = 3;

} // namespace

std::int64_t tax_in(std::int64_t gross, std::uint32_t rate) {
  __extension__ using wide = __int128;
  wide whole = wide{tax_rate_max} + rate;
  return static_cast<std::int64_t>((2 * wide{gross} * rate + whole) / (2 * whole));
}

std::string tax_rate_text(std::uint32_t rate) {
  auto decimals = std::to_string(rate_units_per_percent + rate % rate_units_per_percent).substr(1);
  decimals.erase(decimals.find_last_not_of('0') + 1);
  return std::to_string(rate / rate_units_per_percent) + (decimals.empty() ? "" : "." + decimals);
}

std::optional<std::uint32_t> tax_rate_from(std::string_view text) {
  text = trimmed_view(text, " ");
  if (text.ends_with('%'))
    text = trimmed_view(text.substr(0, text.size() - 1), " ");
  auto point = std::min(text.find_first_of(".,"), text.size());
  auto decimals = text.substr(std::min(point + 1, text.size()));
  if (point == 0 || point > 3 || decimals.size() > rate_decimals)
    return std::nullopt;
  auto digits = std::string{text.substr(0, point)}.append(decimals).append(rate_decimals - decimals.size(), '0');
  if (digits.find_first_not_of("0123456789") != std::string::npos)
    return std::nullopt;
  auto rate = static_cast<std::uint32_t>(std::stoul(digits));
  return rate <= tax_rate_max ? std::optional{rate} : std::nullopt;
}

} // namespace sluice::domain
