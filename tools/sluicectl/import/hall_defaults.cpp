#include "sluicectl/import/hall_defaults.hpp"

#include "base/core/text/edited_text.hpp"
#include "sluicectl/import/hall_arrangement.hpp"
#include "sluicectl/import/stage.hpp"
#include "sluicectl/import/words.hpp"

#include <algorithm>

namespace sluice::ctl {

namespace {

std::int64_t highest_price(const import_options& options, const seating& seats) {
  std::int64_t highest = 0;
  for (const auto* prices : {&options.prices, &seats.prices})
    for (const auto& [name, price] : *prices)
      highest = std::max(highest, price);
  return highest;
}

} // namespace

category_marks marks_for(seating& seats, category_marks marks, const import_options& options) {
  for (const auto& name : seats.categories) {
    if (!names_off_sale(name) || options.prices.contains(name) || seats.prices.contains(name))
      continue;
    if (!options.default_price)
      seats.prices[name] = highest_price(options, seats); // in case an operator releases a seat
    if (std::ranges::count(marks.off_sale, match_key(name), match_key) > 0)
      continue;
    marks.off_sale.push_back(name);
    seats.notes.push_back("the category '" + name +
                          "' is kept off sale; to sell it, give it a --price in the first import");
  }
  return marks;
}

std::string orient_hall(seating& seats, const std::string& front_sections,
                        const std::optional<domain::plan_point>& focal_point, const domain::event_definition& earlier) {
  constexpr const char* fix = " (--focal-point X,Y names another point)";
  if (!front_sections.empty()) {
    if (earlier.focal_point && !seats.focal_point)
      seats.focal_point = schematic_front; // the earlier one was in other units
    return "no positions in the file: buyers see a schematic map, with the stage and the best seats at " +
           front_sections + " (for a seat list, --arrange 'Left, Right; Balcony' places the sections)";
  }
  if (focal_point) {
    seats.focal_point = focal_point;
    return "the best seats are nearest to " + point_text(*seats.focal_point) + ", as --focal-point says";
  }
  for (const auto& [shape, zone] : seats.shapes)
    if (shape.is_stage)
      return "stage: '" + shape.label + "' at " + point_text(shape.centre()) + ", to which the best seats are nearest";
  if (earlier.focal_point)
    return "found no stage: the best seats stay nearest to " + point_text(*earlier.focal_point) + fix;
  seats.focal_point = front_of_first_rows(seats);
  return "found no stage: the best seats are nearest to " +
         (seats.focal_point ? point_text(*seats.focal_point) + ", in front of the first rows" : "the top of the plan") +
         fix;
}

std::string misleading_ids_in(const domain::event_definition& d) {
  std::int64_t fitting = 0;
  std::int64_t others = 0;
  std::string example;
  for (const auto& section : d.sections)
    for (const auto& block : section.blocks)
      for (const auto& row : block.rows)
        for (const auto& seat : row.seats)
          if ((seat.id + '-').find('-' + row.id + '-' + seat.number + '-') != std::string::npos)
            ++fitting;
          else if (seat.id.find('~') == std::string::npos && row.id.find(' ') == std::string::npos && ++others == 1)
            example = seat.id + " is row " + row.id + ", seat " + seat.number;
  if (others == 0 || fitting <= others)
    return {};
  return std::to_string(others) + " seats have an id that suggests another seat: " + example +
         "; in the console, choose seats by section and row";
}

} // namespace sluice::ctl
