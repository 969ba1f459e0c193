// Checks that the services which new settings name can be reached, before any node restarts with them.
#pragma once

#include "node/config/config.hpp"

namespace sluice::node {

/// Calls each payment provider and login provider whose address, proxy or CA has changed. Blocks. Returns what is wrong with the first
/// that gives no HTTP response; empty: all answer.
std::string complaint_about_services(const config& running, const config& wanted);

} // namespace sluice::node
