// Orders rows and seats by their names, as people count them.
#pragma once

#include "sluicectl/import/seating.hpp"

#include <string_view>
#include <vector>

namespace sluice::ctl {

/// A to Z, then AA, then the numbers by their value. A word such as "Row" before a number is ignored.
bool is_counted_before(std::string_view a, std::string_view b);

/// From the front to the back. That is the order of the file, unless the file is backwards, sorted as text, or in no order.
std::vector<std::size_t> rows_from_front(const std::vector<seating_row>& rows);

/// Sorts a row whose seats are sorted as text (1, 10, 11, 2) or in no order. Others, such as 5, 3, 1, 2, 4, stay as they are.
void order_seats(seating_row& row);

} // namespace sluice::ctl
