// Splits an event's description into its catalogue, which changes only with the event file, and the small rest.
// `src/api/web/buyer/client/packed_catalogue.js` joins them again.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace sluice::views {

/// With fewer areas, a second request would cost more than it saves.
constexpr std::size_t linked_catalogue_areas_min = 100;

/// The `areas` and `groups` of a description, in the columns of the API's schema PackedCatalogue. Empty if the text
/// is no description.
std::string packed_catalogue(std::string_view description);

/// The description with the member `catalogue`, no `groups`, and empty `areas`.
std::string with_linked_catalogue(std::string_view description, std::string_view tag);

} // namespace sluice::views
