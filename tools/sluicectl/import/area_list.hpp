// Reads a table with one course, section or product size in each row.
#pragma once

#include "base/json/document.hpp"
#include "domain/model/definition/time_slot.hpp"
#include "sluicectl/import/area_headings.hpp"
#include "sluicectl/import/courses/area_format.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::ctl {

/// An area as the table describes it, before it has an id and a category.
struct listed_area {
  int line = 0;
  std::string key; // the id is derived from it
  std::string name;
  std::string family; // the course or product of which it is a section or size; empty: it stands alone
  std::string family_name;
  std::string product_code; // of a size that is grouped by its name, unless the code names the size
  std::uint32_t capacity = 0;
  std::uint32_t credits = 0; // hundredths
  std::uint32_t limit = 0;   // per user; 0: the table gives none
  std::optional<std::int64_t> price;
  std::optional<bool> waiting_list;
  bool cancelled = false;
  std::string type; // of the section, such as a lecture or a lab
  std::string category;
  std::string description;
  std::vector<domain::time_slot> slots;
  std::vector<std::string> groups;
  std::vector<std::string> eligible;
  std::string link;       // a student takes one section of each type among those with the same link
  std::string cross_list; // sections with the same one are one class
  std::uint32_t shared_capacity = 0;
  // Set by `relate_sections`.
  std::vector<std::string> requires_types; // of its link
  std::uint32_t family_types = 1;          // a student takes so many sections of its course
};

struct area_list {
  std::vector<listed_area> areas;
  bool is_timetable = false;                // it has a column for credits or times
  std::vector<json::document_error> errors; // if there are any, the rest must not be used
  std::vector<std::string> notes;           // decisions that the user should know of
};

/// Every line becomes an area, further times of one, or an error with its line number. `text` is CSV in UTF-8. For a
/// workbook, `values` is the same table without number formats, from which the prices are read. For `shown`, see `shown_cells`.
area_list read_area_list(std::string_view text, const std::string& currency, const area_column_choices& columns = {},
                         std::string_view values = {}, const area_format& format = {}, std::string_view shown = {});

} // namespace sluice::ctl
