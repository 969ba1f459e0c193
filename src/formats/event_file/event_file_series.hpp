// A series file: an event file with `dates`, which stands for one event per date.
#pragma once

#include "base/json/document.hpp"
#include "domain/model/definition/event_definition.hpp"

#include <functional>
#include <vector>

namespace sluice::event_file {

bool is_series_file(const json::document& file);

/// One date as an ordinary event file, whose values keep their lines in the series file.
struct series_date {
  json::document file;
  domain::event_definition definition;
  std::vector<domain::definition_error> doubts;
};

/// Reads and checks every date, and passes the valid ones to `take` in file order. They must not be used if `errors` grew. A
/// mistake that all dates share is reported once; any other names its date.
void read_series_file(const json::document& file, std::vector<json::document_error>& errors,
                      const std::function<void(series_date)>& take);

} // namespace sluice::event_file
