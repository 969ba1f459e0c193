#include "sluicectl/import/row_order.hpp"

#include "base/core/text/ascii.hpp"
#include "sluicectl/import/words.hpp"

#include <algorithm>
#include <numeric>
#include <tuple>

namespace sluice::ctl {

namespace {

constexpr std::string_view counting_digits = "0123456789";

auto counting_key(std::string_view name) {
  auto first = std::min(name.find_first_of(counting_digits), name.size());
  auto digits = name.substr(first, name.find_first_not_of(counting_digits, first) - first);
  digits.remove_prefix(std::min(digits.find_first_not_of('0'), digits.size()));
  return std::tuple{first < name.size(), digits.size(), digits, name.size(), ascii_lower_case(name)};
}

bool has_number(std::string_view name) {
  return name.find_first_of(counting_digits) != std::string_view::npos;
}

bool is_roman(std::string_view name) {
  return name.find_first_not_of("IVXL") == std::string_view::npos;
}

} // namespace

bool is_counted_before(std::string_view a, std::string_view b) {
  return counting_key(a) < counting_key(b);
}

std::vector<std::size_t> rows_from_front(const std::vector<seating_row>& rows) {
  std::vector<std::size_t> order(rows.size());
  std::iota(order.begin(), order.end(), 0);
  std::size_t steps_back = 0;
  for (std::size_t i = 1; i < rows.size(); ++i)
    steps_back += is_counted_before(rows[i].name, rows[i - 1].name) ? 1 : 0;
  // Letters of several lengths can be in an order of their own: AA and BB in front of A, or Roman numerals.
  bool is_numbered = std::ranges::all_of(rows, has_number, &seating_row::name);
  bool has_one_length = std::ranges::all_of(
      rows, [&rows](const seating_row& row) { return row.name.size() == rows.front().name.size(); });
  bool is_sorted_as_text = steps_back > 0 && std::ranges::is_sorted(rows, {}, &seating_row::name) &&
                           !std::ranges::all_of(rows, is_roman, &seating_row::name);
  if (is_numbered || (has_one_length && steps_back > 1) || is_sorted_as_text || steps_back + 1 == rows.size())
    std::ranges::stable_sort(order, is_counted_before,
                             [&rows](std::size_t i) { return std::string_view{rows[i].name}; });
  return order;
}

void order_seats(seating_row& row) {
  constexpr std::size_t turns_max = 3; // of a row that is numbered from its aisles
  auto& seats = row.seats;
  if (!std::ranges::all_of(seats, has_number, &seating_seat::number))
    return;
  auto rises = [&seats](std::size_t i) { return is_counted_before(seats[i - 1].number, seats[i].number); };
  std::size_t turns = 0;
  for (std::size_t i = 2; i < seats.size(); ++i)
    turns += rises(i) != rises(i - 1) ? 1 : 0;
  if (std::ranges::is_sorted(seats, {}, &seating_seat::number) || turns > std::max(turns_max, seats.size() / 3))
    std::ranges::stable_sort(seats, is_counted_before, &seating_seat::number);
}

} // namespace sluice::ctl
