// Reads a seat list from a CSV file or an Excel workbook.
#pragma once

#include "import/seat_list.hpp"

#include <string>

namespace sluice::ctl {

/// `encoding`: of a CSV file; empty: detect it. Throws if the file cannot be read as a table.
seating read_seat_file(const std::string& path, const std::string& encoding, const seat_list_options& options);

} // namespace sluice::ctl
