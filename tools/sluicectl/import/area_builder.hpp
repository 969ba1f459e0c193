// Builds an event definition from a table of courses or products.
#pragma once

#include "sluicectl/import/area_list.hpp"
#include "sluicectl/import/event_builder.hpp"

#include <cstdint>
#include <optional>

namespace sluice::ctl {

/// What applies where the table says nothing. An absent value is taken from the earlier version of the event.
struct area_rules {
  /// For each area, or for each course or product with all its sections or sizes. 0: none. A timetable's default is 1.
  std::optional<std::uint32_t> limit_per_user;
  std::optional<std::uint32_t> group_limit; // for each group that the table names; 0: none
  bool waiting_list = false;
  area_format_options format = {}; // for reading the table
};

/// Deterministic. Areas and groups that `earlier` has too keep their ids. Its buyer groups are all kept, and the table's
/// new ones have no members yet. Returns the list's errors if it has any.
imported_event build_areas(const area_list& list, const import_options& options, const area_rules& rules,
                           const domain::event_definition& earlier = {});

/// The same event with only the ids of `earlier`. It is not checked, and serves to tell what `build_areas` carries over.
domain::event_definition areas_as_listed(const area_list& list, const import_options& options, const area_rules& rules,
                                         const domain::event_definition& earlier);

} // namespace sluice::ctl
