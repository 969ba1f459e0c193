// Amounts and currencies: ISO 4217, whatever a browser or a locale thinks of them.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace sluice::domain {

/// The largest amount that a request may name. JSON numbers are exact up to it.
constexpr std::int64_t amount_max = std::int64_t{1} << 53;

/// How many decimals amounts of the currency have; empty: ISO 4217 knows no such currency.
std::optional<unsigned> decimals_of(std::string_view currency);

/// Minor units in one major unit: 100 for EUR, 1 for JPY.
std::int64_t units_of(std::string_view currency);

/// What somebody meant who wrote WON, YEN or "€"; empty: no idea.
std::string_view currency_meant(std::string_view text);

/// "89.00", without the currency's name.
std::string amount_text(std::int64_t minor_units, std::string_view currency);

/// For a number without decimals, such as 120, that people may mean in major or in minor units.
std::string complaint_about_whole_amount(std::int64_t number, std::string_view currency);

/// Reads money as people write it, "89.00", "89,00", "1 234,50 EUR" or "€89", in minor units. Empty where the text is
/// something else, or could mean two amounts ("1.234" EUR).
std::optional<std::int64_t> amount_from(std::string_view text, std::string_view currency);

} // namespace sluice::domain
