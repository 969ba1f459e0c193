// Finds the header of a seat list, and what each column holds.
#pragma once

#include "import/cells.hpp"
#include "import/table.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::ctl {

enum class column_role : std::uint8_t { section, block, row, seat, category, price };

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

} // namespace sluice::ctl
