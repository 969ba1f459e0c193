// Orders rows and seats by their names, as people count them.
#pragma once

#include "sluicectl/import/seating.hpp"

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

namespace sluice::ctl {

/// A to Z, then AA, then the numbers by their value. A word such as "Row" before a number is ignored.
bool is_counted_before(std::string_view a, std::string_view b);

/// By how much the number rises from one seat to the other. 0 if either has none.
std::int64_t number_step(const seating_seat& from, const seating_seat& to);

/// 1 if most seats follow each other as 1, 2, 3, and -1 for 3, 2, 1. Otherwise 0.
int counting_direction(const seating_row& row);

/// The indexes of the listed rows that form one row of the hall, such as "9 left" and "9 right", in the order of their seats.
using row_parts = std::vector<std::size_t>;

/// From the front to the back. That is the order of the file, unless the file is backwards, sorted as text, or in no order.
std::vector<row_parts> rows_from_front(const std::vector<seating_row>& rows);

/// Sorts a row whose seats are sorted as text (1, 10, 11, 2), listed in pieces (5-8, 1-4, 9-12) or in no order.
/// Others, such as 5, 3, 1, 2, 4, stay as they are.
void order_seats(seating_row& row);

} // namespace sluice::ctl
