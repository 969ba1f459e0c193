// The JSON for people who are far back in a queue.
#pragma once

#include "platform/views/far_back.hpp"
#include "platform/views/json/views.hpp"

#include <string>

namespace sluice::views {

/// Writes the field `farBack` of a queue entry, if the entry is far back.
void write_far_back(json::json_writer& w, const event_view& event, const ticket_view& v);

/// The same for every visitor.
std::string progress_json(const event_view& event);

/// The members that say how long the turn of a waiting entry will be kept.
void write_turn_terms(json::json_writer& w, const ticket_view& v);

} // namespace sluice::views
