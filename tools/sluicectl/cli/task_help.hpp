// The program's help, with its commands grouped by task.
#pragma once

#include <CLI/CLI.hpp>

namespace sluice::ctl {

/// Call after all commands are added.
void group_commands_by_task(CLI::App& app);

} // namespace sluice::ctl
