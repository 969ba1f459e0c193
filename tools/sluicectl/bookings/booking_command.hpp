// `sluicectl reservation create`: books for a guest or at the box office.
#pragma once

#include "sluicectl/cli/admin_api.hpp"

#include <CLI/CLI.hpp>

#include <functional>

namespace sluice::ctl {

/// `app` must have the command `reservation`. Parsing sets `run` if this command was given.
void add_booking_command(CLI::App& app, const settings& common, std::function<void()>& run, const CLI::Validator& is_id,
                         const CLI::Validator& is_text);

} // namespace sluice::ctl
