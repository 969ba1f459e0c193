// Runs as text: what the command line of sluice-sim and the files of the corpus say, and how to say it again.
#pragma once

#include "sim/plan.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace sluice::simulation {

/// Sets one option by its name on the command line, without dashes: seed, scenario, without, users, events, partitions, nodes,
/// crowd, storm (in ms). False: there is no such option, or the value makes no sense.
bool set_option(run_options& options, std::string_view name, std::string_view value);

/// The arguments that make this run again.
std::string command_line(const run_options& options);

/// A file of the corpus: an option and its value per line, `#` begins a comment. The line `catches BUG` is for
/// tests/planted. Empty: it does not parse.
std::optional<run_options> read_seed_file(const std::string& text);

} // namespace sluice::simulation
