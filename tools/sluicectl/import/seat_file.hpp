// Reads a seat list or a table of areas from a CSV file or an Excel workbook.
#pragma once

#include "sluicectl/import/area_list.hpp"
#include "sluicectl/import/seat_list.hpp"

#include <string>

namespace sluice::ctl {

/// `encoding`: of a CSV file; empty: detect it. Throws if the file cannot be read as a table.
seating read_seat_file(const std::string& path, const std::string& encoding, const seat_list_options& options);
/// Also reads the table of class periods that the options name.
area_list read_area_file(const std::string& path, const std::string& encoding, const std::string& currency,
                         const area_column_choices& columns, const area_format_options& options);

} // namespace sluice::ctl
