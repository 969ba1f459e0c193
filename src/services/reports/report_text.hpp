// A report as JSON or CSV.
#pragma once

#include "services/reports/report_builder.hpp"

namespace sluice::reports {

struct text_options {
  std::string language = "en"; // of the columns' titles
  char separator = ',';        // of CSV; with a semicolon, amounts have a decimal comma
  bool has_header = true;      // of CSV: the byte order mark and the titles, which only the first page has
  bool is_test = false;        // of the cluster
};

std::string json_of(const report& r, std::string_view time_zone, const text_options& options);
std::string csv_of(const report& r, const text_options& options);

} // namespace sluice::reports
