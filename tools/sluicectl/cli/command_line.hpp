// Parses the command line and runs the command.
#pragma once

#include "sluicectl/cli/failure.hpp"

namespace sluice::ctl {

/// Runs one command, and prints its errors.
exit_code run_command_line(int argc, const char* const* argv);

} // namespace sluice::ctl
