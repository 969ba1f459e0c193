// event forecast.
#pragma once

#include "sluicectl/cli/admin_api.hpp"

#include <CLI/CLI.hpp>

#include <functional>

namespace sluice::ctl {

/// Adds it to the command `event`. Parsing sets `run` if it was given.
void add_forecast_command(CLI::App& event, const settings& common, std::function<void()>& run,
                          const CLI::Validator& is_id);

} // namespace sluice::ctl
