#include "sluicectl/import/courses/class_periods.hpp"

#include "domain/model/definition/slot_text.hpp"
#include "sluicectl/import/cells.hpp"
#include "sluicectl/import/table.hpp"
#include "sluicectl/import/words.hpp"

#include <algorithm>

namespace sluice::ctl {

namespace {

constexpr std::size_t class_periods_max = 200;

bool has_period_times(const table_row& row) {
  return row.cell(1).find_first_of("0123456789") != std::string_view::npos;
}

/// The separator with which the most lines have a time in their second cell.
char period_separator(std::string_view text) {
  std::pair<std::size_t, char> best{0, ','};
  for (char separator : {',', ';', '\t', '|'}) {
    std::size_t lines = 0;
    table_reader reader{text, separator};
    while (auto row = reader.next())
      lines += has_period_times(*row) ? 1 : 0;
    best = std::max(best, {lines, separator});
  }
  return best.second;
}

std::string period_label(std::string_view cell) {
  constexpr std::string_view unit = "교시";
  auto label = match_key(plain_cell(cell));
  if (label.ends_with(unit))
    label.resize(label.size() - unit.size());
  return label;
}

} // namespace

result<std::vector<class_period>> read_class_periods(std::string_view text) {
  std::vector<class_period> periods;
  table_reader reader{text, period_separator(text)};
  while (auto row = reader.next()) {
    if (periods.empty() && !has_period_times(*row))
      continue;
    auto refusal = [&row](const std::string& why) {
      return error{errc::bad_value, "line " + std::to_string(row->line) + " " + why};
    };
    auto times = "Mon " + composed(row->cell(1));
    if (!row->cell(2).empty() && !domain::slots_from(times))
      times.append("-").append(composed(row->cell(2)));
    auto slots = domain::slots_from(times);
    auto label = period_label(row->cell(0));
    if (!slots || slots->size() != 1 || label.empty())
      return refusal("is not a period with its 24-hour times: write it like 1,09:00,09:50");
    if (std::ranges::count(periods, label, &class_period::label) > 0)
      return refusal("repeats the period '" + label + "': delete one");
    if (periods.size() == class_periods_max)
      return refusal("brings the table to more than " + std::to_string(class_periods_max) + " periods");
    const auto& slot = slots->front();
    periods.push_back({std::move(label), {slot.start, slot.start + slot.minutes}});
  }
  if (periods.empty())
    return error{errc::bad_value, "has no periods: write lines such as 1,09:00,09:50"};
  return periods;
}

} // namespace sluice::ctl
