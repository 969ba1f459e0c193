// Tries a new event definition without applying it, against the stock as this node's read models show it.
#pragma once

#include "base/core/result.hpp"
#include "domain/model/definition/consequences.hpp"
#include "platform/views/read_models.hpp"

#include <string>
#include <vector>

namespace sluice::views {

struct tried_definition {
  bool changes_seats = false; // the seats on sale would differ from the present ones
  std::string conflicts;      // seats that would stay with their owners, for people; empty: none
};

/// The outcome, or why the event would refuse `next`.
result<tried_definition> try_definition(const event_view& event, const plan_view& plan,
                                        const domain::event_definition& next, bool force, bool allows_cuts);

domain::taken_places taken_places_of(const event_view& event, const plan_view& plan);

/// The settings and commands of staff that `next` would undo.
std::vector<domain::consequence> undone_changes(const event_view& event, const plan_view& plan,
                                                const domain::event_definition& next, std::uint32_t feature_level,
                                                wall_time now);

/// Warnings about what `next` would do to the running sale: stricter rules, and bookings whose date moves.
std::vector<domain::definition_error> doubts_about_sale(const event_view& event, const plan_view& plan,
                                                        const domain::event_definition& next, wall_time now);

} // namespace sluice::views
