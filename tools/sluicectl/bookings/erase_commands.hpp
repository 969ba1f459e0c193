// customer erase, customer erasures and event erase.
#pragma once

#include "sluicectl/cli/admin_api.hpp"

#include <CLI/CLI.hpp>

#include <functional>

namespace sluice::ctl {

/// `app` must have the groups `customer` and `event`. Parsing sets `run` to the command that was given.
void add_erase_commands(CLI::App& app, const settings& common, std::function<void()>& run, const CLI::Validator& is_id,
                        const CLI::Validator& is_text);

} // namespace sluice::ctl
