// Derives from a timeline what the wait estimates of a restarted node have missed.
#pragma once

#include "platform/views/estimates/queue_history.hpp"
#include "services/analytics/timeline_reader.hpp"

namespace sluice::analytics {

/// The samples are bounded as those of views::visit_lengths are.
views::queue_history queue_history_of(const timeline_reader& timeline, wall_time now);

} // namespace sluice::analytics
