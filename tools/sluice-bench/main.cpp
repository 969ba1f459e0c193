// sluice-bench: puts load on a node and says what came of it.
#include "base/net/descriptor_limit.hpp"
#include "sluice-bench/scenarios/scenarios.hpp"

#include <CLI/CLI.hpp>

#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <exception>

int main(int argc, char** argv) {
  using namespace sluice::bench;
  ::setenv("SLUICE_TEST", "1", 1); // for the nodes that it starts, which may be of a version without --test
  CLI::App app{"sluice-bench: a load client for Sluice. Each scenario has its own --help."};
  app.require_subcommand(1);
  app.footer("The quickest look:  sluice-bench compare --start");
  chosen_run chosen;
  add_join(app, chosen);
  add_hold(app, chosen);
  add_poll(app, chosen);
  add_streams(app, chosen);
  add_journey(app, chosen);
  add_sellout(app, chosen);
  add_onsale(app, chosen);
  add_profile(app, chosen);
  add_in_process(app, chosen);
  add_yardstick(app, chosen);
  add_compare(app, chosen);
  add_cost(app, chosen);
  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& e) {
    return app.exit(e);
  }
  std::signal(SIGPIPE, SIG_IGN);
  sluice::net::raise_descriptor_limit();
  try {
    return chosen();
  } catch (const std::exception& e) {
    std::fprintf(stderr, "sluice-bench: %s\n", e.what());
    return 2;
  }
}
