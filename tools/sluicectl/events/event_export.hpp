// event export: writes everything about one event to a file, and can then delete the event. docs/how-to/sell/events.md describes
// the file.
#pragma once

#include "sluicectl/cli/admin_api.hpp"

#include <CLI/CLI.hpp>

#include <functional>

namespace sluice::ctl {

/// `app` must have the command `event`. Parsing sets `run`.
void add_export_command(CLI::App& app, const settings& common, std::function<void()>& run, const CLI::Validator& is_id);

} // namespace sluice::ctl
