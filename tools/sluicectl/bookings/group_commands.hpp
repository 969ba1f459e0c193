// sluicectl group: adds users to a buyer group, or removes them.
#pragma once

#include "sluicectl/cli/admin_api.hpp"

#include <CLI/CLI.hpp>

#include <functional>

namespace sluice::ctl {

/// `run` is set to the command once it is parsed.
void add_group_commands(CLI::App& app, const settings& common, std::function<void()>& run, const CLI::Validator& is_id);

} // namespace sluice::ctl
