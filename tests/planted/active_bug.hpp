// Only the copy of the source that has the planted bugs includes this file. See README.md.
#pragma once

#include <cstdlib>
#include <string_view>

namespace sluice::test {

/// The name of the planted bug that this process has, if any.
inline const std::string_view active_bug = [] {
  const char* name = std::getenv("SLUICE_BUG"); // NOLINT(concurrency-mt-unsafe): before main
  return name != nullptr ? name : "";
}();

} // namespace sluice::test
