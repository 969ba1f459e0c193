// The JSON for people who are far back in a queue.
#pragma once

#include "platform/views/far_back.hpp"
#include "platform/views/json/views.hpp"

#include <string>

namespace sluice::views {

/// The member `farBack` of a queue entry.
void write_far_back(json::json_writer& w, const far_back_terms& terms, wall_time now);

/// The same for every visitor.
std::string progress_json(const event_view& event);

} // namespace sluice::views
