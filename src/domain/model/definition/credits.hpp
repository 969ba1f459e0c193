// Credits are whole numbers of an event's smallest unit: with one `credit_decimals`, 15 stands for 1.5.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace sluice::domain {

struct event_definition;

constexpr std::uint32_t credit_decimals_max = 2;

/// How many units one credit has.
constexpr std::uint32_t credit_units(std::uint32_t decimals) {
  return decimals == 0 ? 1 : decimals == 1 ? 10 : 100;
}

/// With `credit_decimals_max`, in which the credits of two definitions can be compared.
constexpr std::uint32_t credit_hundredths(std::uint32_t units, std::uint32_t decimals) {
  return units * (credit_units(credit_decimals_max) / credit_units(decimals));
}

/// "3" or "1.5", which is also a JSON number.
std::string credits_text(std::uint64_t units, std::uint32_t decimals);

/// Reads "3", "1.5" or "0.25" with `credit_decimals_max`. Empty: something else, or more than ten million.
std::optional<std::uint32_t> credits_from(std::string_view text);

/// Converts all credits of the definition. Digits that the new unit lacks are lost.
void set_credit_decimals(event_definition& definition, std::uint32_t decimals);

/// Converts them to the largest unit that loses nothing, so that whole credits need no `catalogue_level`.
void reduce_credit_decimals(event_definition& definition);

} // namespace sluice::domain
