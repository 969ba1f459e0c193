// The options that say how a list of seats or of areas is read.
#pragma once

#include "sluicectl/cli/commands.hpp"

#include <CLI/CLI.hpp>

namespace sluice::ctl {

// The options write to `command`, which must outlive the parsing.
void add_seat_import_options(CLI::App* plan, plan_command& command);
void add_area_import_options(CLI::App* plan, plan_command& command);

} // namespace sluice::ctl
