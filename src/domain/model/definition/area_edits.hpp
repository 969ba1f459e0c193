// What a new event file does to each area that exists.
#pragma once

#include "domain/model/definition/event_definition.hpp"
#include "domain/model/definition/sale_checks.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace sluice::domain {

struct area_edit {
  area_definition before;
  std::string pointer = {}; // into the file; empty: the file lacks the area
  bool cancels = false;
  bool reopens = false;
  bool has_new_times = false; // these three only if the file does not cancel it
  bool has_new_credits = false;
  bool has_new_name = false;
  std::optional<std::uint32_t> lower_capacity = std::nullopt;

  bool is_missing() const { return pointer.empty(); }

  bool has_new_terms() const { return has_new_times || has_new_credits; }

  bool is_cut_below(const taken_places& taken) const { return lower_capacity && *lower_capacity < taken.in(before.id); }
};

/// In the order of `before`, without the areas to which none of this happens.
std::vector<area_edit> area_edits(const event_definition& before, const event_definition& file);

/// Whether the event refuses one of these edits unless the operator confirms it.
bool needs_confirmation(const std::vector<area_edit>& edits, const taken_places& taken);

struct apply_terms {
  bool is_confirmed = false;
  bool is_forced = false;
};

/// Completes a file. A cancelled area that it lacks is appended, so that a later file cannot sell it as new. A confirmed file
/// also cancels the held or booked areas that it lacks, and reopens none unless it is forced.
void add_cancellations(event_definition& file, const event_definition& before, const std::vector<area_edit>& edits,
                       const taken_places& taken, apply_terms terms);

/// How `placed_event::set_live` names an area's capacity.
inline std::string live_capacity_name(const std::string& area) {
  return "capacity/" + area;
}

} // namespace sluice::domain
