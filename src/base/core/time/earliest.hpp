// Finds the next of several deadlines, any of which may be absent.
#pragma once

#include <optional>
#include <type_traits>

namespace sluice {

/// Sets `next` to `due` if that is earlier. Empty means never.
template <class Time>
constexpr void keep_earliest(std::optional<Time>& next, const std::type_identity_t<std::optional<Time>>& due) {
  if (due && (!next || *due < *next))
    next = due;
}

} // namespace sluice
