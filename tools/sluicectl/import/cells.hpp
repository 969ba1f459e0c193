// Reads single cells of a seat list.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::ctl {

/// "1" for "1.0", which spreadsheets write where other cells have decimals, and for Excel's text forms ="1" and '1.
std::string plain_cell(std::string_view text);

/// "1-Jan", "2030-01-02", "1월 2일": what a spreadsheet makes of 1-2.
bool is_date(std::string_view text);

/// "1.00E+05": what a spreadsheet makes of 1E5, or of a long number.
bool has_exponent(std::string_view text);

/// "-", "TBD", "#REF!": stands for a value that is missing.
bool is_placeholder(std::string_view text);

/// "yes", "TRUE", "예", or "no", "-", "0". Empty for anything else, also for X, which means yes in Europe and no in Korea.
std::optional<bool> flag_in_cell(std::string_view text);

enum class total_label : std::uint8_t {
  none,
  partly, // "Stalls total", but also "Total Energies Stand"
  wholly, // "Grand Total"
};

total_label total_label_in(std::string_view text);

/// "A-C", "1-5", "1, 2": several rows in one cell.
bool is_several_rows(std::string_view text);

/// The seats of a cell such as "12", "12a", "B", "Box 4", "1-8, 10" or "A1-A10". Empty: it has none of these forms.
std::optional<std::vector<std::string>> seats_in_cell(std::string_view text);

/// What a number in the price column counts.
struct price_unit {
  bool is_minor = false;
  std::int64_t factor = 1; // of major units: 1 000 for "thousands"
};

struct cell_price {
  std::int64_t amount = 0; // minor units
  bool is_rounded = false; // by more than the error of floating-point arithmetic
};

/// `is_number`: the text comes from a workbook, where a point is never a thousands separator.
std::optional<cell_price> price_in_cell(std::string_view text, const price_unit& unit, const std::string& currency,
                                        bool is_number);

} // namespace sluice::ctl
