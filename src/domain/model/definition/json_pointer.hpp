// JSON pointers (RFC 6901), which say where in an event file an error is.
#pragma once

#include <cstddef>
#include <string>

namespace sluice::domain {

/// The pointer to one element of the array at `pointer`.
inline std::string pointer_to(const std::string& pointer, std::size_t index) {
  return pointer + "/" + std::to_string(index);
}

} // namespace sluice::domain
