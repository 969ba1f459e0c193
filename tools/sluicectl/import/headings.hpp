// Finds the header of a seat list, and what each column holds.
#pragma once

#include "sluicectl/import/cells.hpp"
#include "sluicectl/import/table.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::ctl {

enum class column_role : std::uint8_t {
  section,
  block,
  row,
  seat,
  category,
  price,
  accessibility,
  off_sale,
  aisle_after,
  floor,
  last_seat
};

constexpr std::size_t column_role_count = 11;
constexpr const char* column_role_names =
    "floor, section, block, row, seat, lastSeat, category, price, accessibility, offSale, aisleAfter";

std::string_view name_of(column_role role);
std::optional<column_role> column_role_named(std::string_view name);

/// From --column: a heading, or a column's number from 1. Empty: the list has no such column.
using column_choices = std::map<column_role, std::string>;

struct table_header {
  char separator = ',';
  table_row row;
  std::map<column_role, std::size_t> columns;
  price_unit unit;
  std::vector<std::string> errors; // if there are any, the columns must not be used
  std::vector<std::string> notes;
};

/// Takes the separator and the row with which the most columns are recognised.
table_header find_header(std::string_view text, const column_choices& choices, const std::string& currency);

// ---- shared with tables of areas ---------------------------------------------------------------------------------------

constexpr std::size_t heading_bytes_max = 200;

/// The words of a heading without remarks in brackets, joined: "Seat_No. (left)" is "seatno".
std::string heading_key(std::string_view heading);

struct price_heading {
  bool names_price = false;
  bool is_qualified = false; // "Child price", "Price (net)"
  std::string other_currency;
  price_unit unit;
};

price_heading read_price_heading(std::string_view heading, const std::string& currency);

/// Whether the value of a --column option names this column.
bool is_chosen_column(const std::string& choice, const std::string& heading, std::size_t column);

std::string quoted_headings(const table_row& row, const std::vector<std::size_t>& columns);

/// The error for columns that fit one role equally well.
std::string several_columns_text(const table_row& row, std::string_view role, const std::vector<std::size_t>& columns);

/// Gives each role its first candidate column. Adds an error for a chosen heading that is missing, and for a role with several columns.
template <class Header, class Candidates, class Choices>
void assign_columns(Header& header, const Candidates& candidates, const Choices& choices) {
  for (const auto& [role, choice] : choices)
    if (!choice.empty() && !candidates.contains(role))
      header.errors.push_back("has no column '" + choice + "', which --column names: give a heading of this line");
  for (const auto& [role, columns] : candidates) {
    header.columns[role] = columns.front();
    if (columns.size() > 1)
      header.errors.push_back(several_columns_text(header.row, name_of(role), columns));
  }
}

} // namespace sluice::ctl
