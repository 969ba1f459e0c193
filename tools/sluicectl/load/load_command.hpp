// sluicectl load-test: sends simulated visitors to a cluster or through a gate, and reports what it sustained.
#pragma once

#include "sluicectl/cli/admin_api.hpp"

#include <CLI/CLI.hpp>

#include <functional>

namespace sluice::ctl {

/// When the command is chosen, it sets `run`.
void add_load_test_command(CLI::App& app, const settings& common, std::function<void()>& run,
                           const CLI::Validator& is_id);

} // namespace sluice::ctl
