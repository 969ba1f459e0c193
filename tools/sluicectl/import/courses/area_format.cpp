#include "sluicectl/import/courses/area_format.hpp"

#include "base/core/text/edited_text.hpp"
#include "sluicectl/import/courses/course_cells.hpp"
#include "sluicectl/import/words.hpp"

namespace sluice::ctl {

namespace {

bool add_line_filter(area_format& format, const std::string& text) {
  auto equals = text.find('=');
  if (equals == std::string::npos || equals == 0)
    return false;
  format.only[trimmed(text.substr(0, equals))].push_back(match_key(text.substr(equals + 1)));
  return true;
}

bool add_replacement(area_format& format, const std::string& text) {
  auto rule = cell_rule_in(text).value_or(cell_rule{});
  auto role = area_column_named(rule.role);
  return role && !match_key(rule.from).empty() &&
         format.replacements.try_emplace({*role, match_key(rule.from)}, trimmed(rule.to)).second;
}

bool add_term(area_format& format, const std::string& text) {
  auto equals = text.rfind('=');
  auto dots = text.find("..", equals);
  if (dots == std::string::npos || equals == 0)
    return false;
  auto first = day_in_cell(text.substr(equals + 1, dots - equals - 1), format.options.date_order);
  auto last = day_in_cell(text.substr(dots + 2), format.options.date_order);
  return first && last && *first <= *last &&
         format.terms.try_emplace(match_key(text.substr(0, equals)), day_range{*first, *last}).second;
}

} // namespace

result<area_format> area_format_from(const area_format_options& options) {
  area_format format;
  format.options = options;
  for (const auto& text : options.only)
    if (!add_line_filter(format, text))
      return error{errc::bad_value, "--only must be HEADING=VALUE, such as --only 'Term=Fall'"};
  for (const auto& text : options.replacements)
    if (!add_replacement(format, text))
      return error{
          errc::bad_value,
          "--replace must be ROLE:OLD=NEW, such as --replace 'days:S=Sat', once for each text. The roles are " +
              area_column_names()};
  auto rewrites = rewrites_from(options.rewrites, area_column_named, area_column_names());
  if (!rewrites)
    return rewrites.why();
  format.rewrites = std::move(*rewrites);
  for (const auto& text : options.terms)
    if (!add_term(format, text))
      return error{errc::bad_value,
                   "--term must be NAME=FIRST..LAST, such as --term 'A=2030-03-04..2030-04-26', once for each name"};
  if (const auto& section = options.section_in_code; is_digits(section)) {
    format.section_length = section.size() <= 2 ? std::stoul(section) : 0;
    if (format.section_length == 0)
      return error{errc::bad_value, "--section-in-code must be a length from 1 to 99, or a separator such as -"};
  }
  return format;
}

} // namespace sluice::ctl
