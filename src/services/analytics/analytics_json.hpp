// The responses of `GET …/timeline` and `GET …/forecast`.
#pragma once

#include "domain/model/definition/event_definition.hpp"
#include "services/analytics/forecast.hpp"

#include <string>

namespace sluice::analytics {

/// By default from the sale's first activity until now or, once it `is_over`, until its last.
time_grid grid_for(const rpc::timeline_request& asked, const timeline_head& head, bool is_over, wall_time now);

std::string timeline_json(const domain::event_definition& event, const timeline_series& series, const totals& all,
                          wall_time now);
std::string forecast_json(const domain::event_definition& event, const views::sale_state& sale, const sale_forecast& f,
                          wall_time now);

} // namespace sluice::analytics
