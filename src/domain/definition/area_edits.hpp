// What a new event file does to each area that exists.
#pragma once

#include "domain/definition/event_definition.hpp"
#include "domain/definition/sale_checks.hpp"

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
  bool has_new_times = false; // these two only if the file does not cancel it
  bool has_new_credits = false;
  std::optional<std::uint32_t> lower_capacity = std::nullopt;

  bool is_missing() const { return pointer.empty(); }

  bool has_new_terms() const { return has_new_times || has_new_credits; }

  bool is_cut_below(const taken_places& taken) const { return lower_capacity && *lower_capacity < taken.in(before.id); }
};

/// In the order of `before`, without the areas to which none of this happens.
std::vector<area_edit> area_edits(const event_definition& before, const event_definition& file);

/// Whether the event refuses one of these edits unless the operator confirms it.
bool needs_confirmation(const std::vector<area_edit>& edits, const taken_places& taken, std::uint32_t level);

/// Completes a confirmed file. An area that it lacks is appended as cancelled, if it is held, booked or cancelled already. Unless the file
/// `may_reopen` them, cancelled areas stay so.
void add_cancellations(event_definition& file, const event_definition& before, const taken_places& taken,
                       bool may_reopen);

/// How `placed_event::set_live` names an area's capacity.
inline std::string live_capacity_name(const std::string& area) {
  return "capacity/" + area;
}

} // namespace sluice::domain
