// Clients may send seats and items back as Sluice returned them. These functions remove what only describes them.
#pragma once

#include "base/json/document.hpp"

namespace sluice::views {

/// Gson reads a response's numbers into a map as doubles, and writes them back as 2.0. Use it for an amount only if that is
/// checked against the true one, since 50.0 may be in major units.
void restore_integer(json::document& object, std::string_view member);

/// Whether it selects nothing, like an unused struct in Go.
bool is_blank_selection(const json::document& object);

/// An element of `items`. One without a `category` keeps its `price`: it is no copy, so the client tries to set a price.
json::document without_descriptions(json::document item);

/// The id in an element of `seats`, or the element itself.
const json::document& seat_id_in(const json::document& seat);

/// An object with `seats`, `area`, `quantity` and `items`, without those that are empty or only repeat the items.
json::document in_request_form(json::document body);

} // namespace sluice::views
