#include "sluicectl/import/courses/section_details.hpp"

#include "base/core/text/edited_text.hpp"
#include "sluicectl/import/courses/course_cells.hpp"
#include "sluicectl/import/ids.hpp"
#include "sluicectl/import/words.hpp"

#include <algorithm>

namespace sluice::ctl {

namespace {

constexpr std::size_t details_bytes_max = 2'000;
constexpr std::size_t details_per_list_max = 64;

void add_detail(std::vector<std::string>& list, std::string_view text) {
  if (!text.empty() && !is_placeholder(text) && list.size() < details_per_list_max &&
      std::ranges::count(list, text) == 0)
    list.emplace_back(text);
}

void add_detail_lines(std::vector<std::string>& list, const std::string& cell) {
  for (const auto& line : lines_of_cell(cell))
    add_detail(list, line);
}

/// With commas, or with semicolons if a name has a comma of its own.
std::string detail_list(const std::vector<std::string>& list) {
  bool has_comma = std::ranges::any_of(list, [](const auto& item) { return item.find(',') != std::string::npos; });
  std::string text;
  for (const auto& item : list)
    text.append(text.empty() ? "" : has_comma ? "; " : ", ").append(item);
  return text;
}

} // namespace

void section_details::add(const area_cells& cells) {
  using enum area_column;
  // Students search for a course's code, which a section number such as 40507 does not contain.
  if (cells.contains(course) && cells.contains(code) && cells.at(course) != cell_of(cells, name) &&
      words_of(cells.at(code)).size() == 1)
    course_ = cells.at(course);
  if (!course_.ends_with(" " + cell_of(cells, type)))
    add_detail_lines(types_, cell_of(cells, type));
  auto professors = cell_of(cells, professor);
  std::ranges::replace(professors, ';', '\n');
  add_detail_lines(professors_, professors);
  add_detail_lines(rooms_, cell_of(cells, room));
  if (const auto& text = cell_of(cells, department); !text.empty() && !is_placeholder(text))
    department_ = text;
  if (const auto& text = cell_of(cells, audience); !text.empty() && !is_placeholder(text) && !says_everybody(text))
    audience_ = text;
}

void section_details::add_room(std::string_view remark) {
  for (const auto& professor : professors_)
    if (remark.ends_with("-" + professor))
      remark.remove_suffix(professor.size());
  add_detail(rooms_, trimmed_view(remark, " -"));
}

std::string section_details::text(std::string_view audience_heading, const std::string& description) const {
  auto audience = audience_.empty() ? std::string{} : std::string{audience_heading} + ": " + audience_;
  std::string all;
  for (const auto& part : {course_, detail_list(types_), detail_list(professors_), detail_list(rooms_), department_,
                           audience, description})
    if (!part.empty())
      all.append(all.empty() ? "" : " · ").append(part);
  return cut_to(std::move(all), details_bytes_max);
}

} // namespace sluice::ctl
