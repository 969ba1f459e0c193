#include "domain/model/definition/credits.hpp"

#include "domain/model/definition/event_definition.hpp"

#include <algorithm>

namespace sluice::domain {

namespace {

std::vector<std::uint32_t*> credits_in(event_definition& d) {
  std::vector<std::uint32_t*> all{&d.credits_per_user};
  for (auto& group : d.buyer_groups)
    all.push_back(&group.credits_per_user);
  for (auto& area : d.areas)
    all.push_back(&area.credits);
  return all;
}

} // namespace

std::string credits_text(std::uint64_t units, std::uint32_t decimals) {
  auto one = credit_units(decimals);
  auto fraction = std::to_string(one + units % one).substr(1);
  fraction.erase(fraction.find_last_not_of('0') + 1); // npos becomes 0
  return std::to_string(units / one) + (fraction.empty() ? "" : "." + fraction);
}

std::optional<std::uint32_t> credits_from(std::string_view text) {
  constexpr std::size_t whole_digits_max = 8;
  constexpr std::uint64_t most = std::uint64_t{10'000'000} * credit_units(credit_decimals_max);
  auto point = std::min(text.find('.'), text.size());
  std::string fraction{text.substr(std::min(point + 1, text.size()))};
  if (point + fraction.size() == 0 || point > whole_digits_max ||
      fraction.find_first_not_of('0', credit_decimals_max) != std::string::npos)
    return std::nullopt;
  fraction.resize(credit_decimals_max, '0');
  std::uint64_t units = 0;
  for (char digit : std::string{text.substr(0, point)} + fraction) {
    if (digit < '0' || digit > '9')
      return std::nullopt;
    units = units * 10 + static_cast<std::uint64_t>(digit - '0');
  }
  return units <= most ? std::optional{static_cast<std::uint32_t>(units)} : std::nullopt;
}

void set_credit_decimals(event_definition& d, std::uint32_t decimals) {
  for (auto* credits : credits_in(d))
    *credits =
        static_cast<std::uint32_t>(std::uint64_t{*credits} * credit_units(decimals) / credit_units(d.credit_decimals));
  d.credit_decimals = decimals;
}

void reduce_credit_decimals(event_definition& d) {
  auto all = credits_in(d);
  while (d.credit_decimals > 0 && std::ranges::all_of(all, [](const auto* credits) { return *credits % 10 == 0; }))
    set_credit_decimals(d, d.credit_decimals - 1);
}

} // namespace sluice::domain
