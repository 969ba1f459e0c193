// Runs the visitors of a load test over HTTP.
#pragma once

#include "sluicectl/load/load_report.hpp"

#include <functional>
#include <string>

namespace sluice::ctl {

/// Returns when the plan's time is over and the visitors have left. `ca_file` empty: the system's authorities.
load_report run_load(const load_plan& plan, const std::string& ca_file,
                     const std::function<void(const load_interval&)>& on_interval);

} // namespace sluice::ctl
