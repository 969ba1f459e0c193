// The error for files of a store that are changed, truncated or missing.
#pragma once

#include <stdexcept>

namespace sluice::storage {

/// Thrown by opening a store, and by reading one that is read-only. The text names the file or the record.
struct damaged_store : std::runtime_error {
  using std::runtime_error::runtime_error;
};

} // namespace sluice::storage
