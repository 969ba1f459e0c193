// Reads a table with one seat, or one range of seats, in each row.
#pragma once

#include "sluicectl/import/headings.hpp"
#include "sluicectl/import/seating.hpp"
#include "sluicectl/import/text_rewrite.hpp"

#include <string>
#include <string_view>

namespace sluice::ctl {

struct seat_list_options {
  std::string currency = "EUR";
  column_choices columns;
  bool verbatim = false; // take names and seat numbers as they are written
  column_rewrites<column_role> rewrites = {};
};

/// Every line becomes the seats that it names, or an error with its line number. `text` is CSV in UTF-8. For a workbook,
/// `values` is the same table without number formats, from which the prices are read.
seating read_seat_list(std::string_view text, const seat_list_options& options = {}, std::string_view values = {});

} // namespace sluice::ctl
