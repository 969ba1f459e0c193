// Random commands for the entities that belong to no event: the catalogue, the feed's consumers and the ranking.
#pragma once

#include "domain/any_commands/command_writer.hpp"

namespace sluice::test {

void add_cluster_command(dice& d, const entry_time& now, entry_host& host, command_writer& out);

} // namespace sluice::test
