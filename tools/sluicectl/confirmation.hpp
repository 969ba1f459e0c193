// Asks before a command does what cannot be undone.
#pragma once

#include "failure.hpp"

#include <iostream>
#include <string>

#include <unistd.h>

namespace sluice::ctl {

/// Prints the question, which must be printable, and throws unless the user types `expected` on a terminal.
inline void confirm(const std::string& command, const std::string& question, const std::string& expected) {
  if (isatty(STDIN_FILENO) != 1 || isatty(STDERR_FILENO) != 1)
    throw failure{exit_code::usage, command + " needs confirmation; run it on a terminal, or add --yes"};
  std::cerr << question << "\nType '" << expected << "' to continue: " << std::flush;
  std::string typed;
  std::getline(std::cin, typed);
  if (typed != expected)
    throw failure{exit_code::refused, "not confirmed; nothing was done"};
}

} // namespace sluice::ctl
