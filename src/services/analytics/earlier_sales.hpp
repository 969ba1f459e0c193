// Chooses the earlier sales that a forecast learns from.
#pragma once

#include "platform/views/read_models.hpp"

#include <vector>

namespace sluice::analytics {

/// Up to five other events whose sales are over or opened at least a day ago, the latest first. It takes those of the same
/// series if there are any, else those at the same venue, else any.
std::vector<event_number> earlier_sales_of(const views::read_models& models, event_number event, wall_time now);

} // namespace sluice::analytics
