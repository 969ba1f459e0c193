#include "sluicectl/import/row_order.hpp"

#include "base/core/text/ascii.hpp"
#include "sluicectl/import/words.hpp"

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <cstdlib>
#include <map>
#include <optional>
#include <string>
#include <system_error>
#include <tuple>
#include <utility>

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

std::optional<std::int32_t> seat_number_value(const seating_seat& seat) {
  auto digits = std::get<std::string_view>(counting_key(seat.number));
  std::int32_t value = 0;
  auto parsed = std::from_chars(digits.data(), digits.data() + digits.size(), value);
  return parsed.ec == std::errc{} ? std::optional{value} : std::nullopt;
}

auto outer_seats(const seating_row& row) {
  return std::ranges::minmax_element(row.seats, is_counted_before, &seating_seat::number);
}

bool is_numbered_below(const seating_row& a, const seating_row& b) {
  return is_counted_before(outer_seats(a).max->number, outer_seats(b).min->number);
}

enum class row_side : std::uint8_t { none, left, centre, right };

row_side side_named(std::string_view word) {
  using enum row_side;
  return is_listed(word, "left links gauche izquierda sinistra vasen west 좌 좌측 왼쪽")   ? left
         : is_listed(word, "right rechts droite derecha destra oikea east 우 우측 오른쪽") ? right
         : is_listed(word, "centre center middle mitte milieu centro keski 중앙")          ? centre
                                                                                           : none;
}

/// A row's name without what may mark a part of it.
struct row_stem {
  std::string text;               // empty: the name has no such mark
  row_side side = row_side::none; // as in "9 left"; the mere letter of "9L" or "B9" can also mean another row
};

row_stem stem_of_row(const std::string& name) {
  auto words = words_of(name);
  if (auto side = words.size() > 1 ? side_named(words.back()) : row_side::none; side != row_side::none) {
    row_stem stem{words.front(), side};
    for (std::size_t i = 1; i + 1 < words.size(); ++i)
      stem.text.append(" ").append(words[i]);
    return stem;
  }
  if (words.size() != 2 || is_digits(words[0]) == is_digits(words[1]))
    return {};
  if (is_digits(words[1]))
    std::swap(words[0], words[1]);
  return {words[1].size() == 1 ? words[0] : ""};
}

struct whole_row {
  std::string name;
  row_parts parts;
};

/// Sorts the parts by their seats. Returns false, and changes nothing, if their numbers overlap.
bool order_parts(row_parts& parts, const std::vector<seating_row>& rows) {
  auto sorted = parts;
  std::ranges::stable_sort(sorted, is_counted_before,
                           [&rows](std::size_t i) { return std::string_view{outer_seats(rows[i]).min->number}; });
  for (std::size_t i = 1; i < sorted.size(); ++i)
    if (!is_numbered_below(rows[sorted[i - 1]], rows[sorted[i]]))
      return false;
  if (counting_direction(rows[sorted.front()]) < 0)
    std::ranges::reverse(sorted);
  parts = std::move(sorted);
  return true;
}

/// In the order of the file.
std::vector<whole_row> join_row_parts(const std::vector<seating_row>& rows) {
  constexpr std::size_t parts_max = 3; // left, middle and right
  std::map<std::string, row_parts> by_stem;
  std::vector<whole_row> whole(rows.size());
  for (std::size_t i = 0; i < rows.size(); ++i) {
    auto stem = stem_of_row(rows[i].name);
    whole[i] = {stem.side != row_side::none ? ascii_upper_case(stem.text) : rows[i].name, {i}};
    if (!stem.text.empty())
      by_stem[stem.text].push_back(i);
  }
  auto side_of = [&rows](std::size_t i) { return stem_of_row(rows[i].name).side; };
  for (auto& [stem, parts] : by_stem) {
    auto first = parts.front();
    std::ranges::stable_sort(parts, {}, side_of);
    bool has_sides = side_of(parts.front()) != row_side::none;
    // The numbers go before the words, which some halls choose as seen from the stage.
    if (parts.size() > parts_max || (!order_parts(parts, rows) && !has_sides))
      continue;
    if (auto centre = std::ranges::find(parts, row_side::centre, side_of);
        parts.size() == parts_max && centre != parts.end())
      std::swap(*centre, parts[1]);
    for (auto part : parts)
      whole[part].parts.clear();
    whole[first].parts = parts;
  }
  std::erase_if(whole, [](const whole_row& row) { return row.parts.empty(); });
  return whole;
}

bool needs_sorting(const std::vector<whole_row>& rows) {
  std::size_t steps_back = 0;
  for (std::size_t i = 1; i < rows.size(); ++i)
    steps_back += is_counted_before(rows[i].name, rows[i - 1].name) ? 1 : 0;
  // Letters of several lengths can be in an order of their own: AA and BB in front of A, or Roman numerals.
  bool is_numbered = std::ranges::all_of(rows, has_number, &whole_row::name);
  bool has_one_length =
      std::ranges::all_of(rows, [&rows](const whole_row& row) { return row.name.size() == rows.front().name.size(); });
  bool is_sorted_as_text = steps_back > 0 && std::ranges::is_sorted(rows, {}, &whole_row::name) &&
                           !std::ranges::all_of(rows, is_roman, &whole_row::name);
  return is_numbered || (has_one_length && steps_back > 1) || is_sorted_as_text || steps_back + 1 == rows.size();
}

/// Whether the row consists of runs in one direction that together skip no number.
bool is_one_range(const seating_row& row, int direction) {
  auto [lowest, highest] = outer_seats(row);
  auto turns_back = [direction](const auto& a, const auto& b) { return number_step(a, b) == -direction; };
  return direction != 0 && number_step(*lowest, *highest) + 1 == std::ssize(row.seats) &&
         std::ranges::adjacent_find(row.seats, turns_back) == row.seats.end();
}

} // namespace

bool is_counted_before(std::string_view a, std::string_view b) {
  return counting_key(a) < counting_key(b);
}

std::int64_t number_step(const seating_seat& from, const seating_seat& to) {
  auto first = seat_number_value(from);
  auto second = seat_number_value(to);
  return first && second ? std::int64_t{*second} - *first : 0;
}

int counting_direction(const seating_row& row) {
  std::int64_t balance = 0;
  for (std::size_t i = 1; i < row.seats.size(); ++i)
    if (auto step = number_step(row.seats[i - 1], row.seats[i]); std::abs(step) == 1)
      balance += step;
  return 2 * std::abs(balance) < std::ssize(row.seats) ? 0 : balance > 0 ? 1 : -1;
}

std::vector<row_parts> rows_from_front(const std::vector<seating_row>& rows) {
  auto whole = join_row_parts(rows);
  if (needs_sorting(whole))
    std::ranges::stable_sort(whole, is_counted_before, &whole_row::name);
  std::vector<row_parts> order(whole.size());
  std::ranges::transform(whole, order.begin(), &whole_row::parts);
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
  auto direction = counting_direction(row);
  if (is_one_range(row, direction) || std::ranges::is_sorted(seats, {}, &seating_seat::number) ||
      turns > std::max(turns_max, seats.size() / 3)) {
    std::ranges::stable_sort(seats, is_counted_before, &seating_seat::number);
    if (direction < 0)
      std::ranges::reverse(seats);
  }
}

} // namespace sluice::ctl
