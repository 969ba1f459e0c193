// Clients may send seats and items back as Sluice returned them. These functions remove what only describes them.
#pragma once

#include "base/json/document.hpp"

namespace sluice::views {

/// An element of `items`. One without a `category` keeps its `price`: it is no copy, so the client tries to set a price.
json::document without_descriptions(json::document item);

/// The id in an element of `seats`, or the element itself.
const json::document& seat_id_in(const json::document& seat);

/// An object with `seats`, `area`, `quantity` and `items`, without those that are empty or only repeat the items.
json::document in_request_form(json::document body);

} // namespace sluice::views
