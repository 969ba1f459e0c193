// Builds an event definition from a seating. A zone becomes a section with one block; only one that is too large for
// a block is cut into shards.
#pragma once

#include "domain/model/definition/event_definition.hpp"
#include "sluicectl/import/seating.hpp"

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace sluice::ctl {

struct import_options {
  std::string id;
  std::string name; // empty: the seating's, else the id
  std::string venue;
  wall_time starts_at{};
  std::string time_zone = "UTC";
  std::string currency = "EUR";
  std::map<std::string, std::int64_t> prices; // by category name or id, in minor units; these override the seating's
  std::optional<std::int64_t> default_price;
  std::size_t block_seats = domain::block_seats_max;
};

struct imported_event {
  domain::event_definition definition;
  std::vector<json::document_error> errors; // if there are any, the definition must not be used
  std::size_t renamed_seats = 0;            // seats whose id is not their key
  std::size_t kept_seats = 0;               // seats or areas that have their id from the earlier definition
  std::size_t numbered_categories = 0;      // that have no name for people in the file
  std::vector<std::string> unused_categories;
  std::set<std::string> unpriced; // ids of categories without a price; the 0 in the definition is a placeholder
  std::vector<domain::definition_change> carried_over; // from the earlier definition, apart from ids
};

/// An event without stock. `name` is used if the options have none.
domain::event_definition described_event(const import_options& options, const std::string& name);

struct import_source {
  std::string name = {};
  int line = 0;
};

/// Adds an error for each limit of an event that the import breaks, such as the number of seats, unless it has errors already.
/// `source_of` finds what a JSON pointer into the event file came from.
void check_imported(imported_event& made, const std::function<import_source(const std::string&)>& source_of = {});

/// Deterministic. Everything that `earlier` has too keeps its id, and seats stay in their blocks, so that a node accepts
/// the result while seats are sold. Returns the seating's errors if it has any.
imported_event build_event(const seating& seats, const import_options& options,
                           const domain::event_definition& earlier = {});

} // namespace sluice::ctl
