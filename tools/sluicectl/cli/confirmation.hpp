// Asks before a command does what cannot be undone. A question names all such effects: money, messages and data.
#pragma once

#include "sluicectl/cli/failure.hpp"

#include <iostream>
#include <string>

#include <unistd.h>

namespace sluice::ctl {

inline constexpr const char* event_deletion_effects =
    "This deletes queue entries, waiting lists, seats and reservations, and erases the buyers. It cannot be undone.\n"
    "Sold tickets stop being valid. Nobody is refunded or told, and Sluice cannot refund them afterwards.\n"
    "Nor can it refund payments that have moved to other dates. Unpaid invoices are forgotten.\n"
    "Notices that have not been sent yet are dropped.";

inline constexpr const char* terminal_yes_help = "Do not ask for confirmation (sluicectl asks only on a terminal)";

inline bool is_interactive() {
  return isatty(STDIN_FILENO) == 1 && isatty(STDERR_FILENO) == 1;
}

/// Prints the question, which must be printable, and returns the line that the user types.
inline std::string ask(const std::string& question) {
  std::cerr << question << ": " << std::flush;
  std::string typed;
  if (!std::getline(std::cin, typed))
    throw failure{exit_code::refused, "not confirmed; nothing was done"};
  return typed;
}

/// Prints the question, which must be printable, and throws unless the user types `expected` on a terminal.
inline void confirm(const std::string& command, const std::string& question, const std::string& expected) {
  if (!is_interactive())
    throw failure{exit_code::usage, command + " needs confirmation; run it on a terminal, or add --yes"};
  if (ask(question + "\nType '" + expected + "' to continue") != expected)
    throw failure{exit_code::refused, "not confirmed; nothing was done"};
}

/// For a command that once asked nothing: a script without a terminal needs no --yes.
inline void confirm_on_terminal(bool yes, const std::string& question) {
  if (!yes && is_interactive())
    confirm({}, question, "yes");
}

} // namespace sluice::ctl
