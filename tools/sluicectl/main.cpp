// sluicectl: the command line for operators.
#include "sluicectl/cli/command_line.hpp"

#include <csignal>

int main(int argc, char** argv) {
  // Report a closed pipe as a write error instead of being killed halfway through several files.
  std::signal(SIGPIPE, SIG_IGN);
  return static_cast<int>(sluice::ctl::run_command_line(argc, argv));
}
