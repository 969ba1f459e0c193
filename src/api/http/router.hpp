// Matches a request's method and path against the route table.
#pragma once

#include "api/http/route.hpp"

#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::http {

/// Splits a path into its segments, without decoding them. "/a//b" has an empty segment.
void split_path(std::string_view path, std::vector<std::string_view>& segments);

/// Immutable, hence thread-safe.
class router {
public:
  /// `table` must outlive the router. Of several matching rows the first wins.
  explicit router(std::span<const route> table);

  struct match {
    const route* found = nullptr;
    bool path_known = false;             // without `found`: the method is wrong, or a parameter has a malformed escape
    std::string allowed;                 // without `found`: the path's other methods, for the Allow field
    std::vector<std::string> parameters; // decoded
  };

  /// HEAD matches the routes of GET.
  match find(net::method verb, std::string_view path) const;

private:
  struct row {
    const route* what;
    std::vector<std::string_view> segments;
  };

  std::vector<row> rows_;
};

} // namespace sluice::http
