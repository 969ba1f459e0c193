// The settings that must be the same on all nodes, because any node may do the work that depends on them.
#pragma once

#include "node/config/config.hpp"

#include <map>
#include <string>

namespace sluice::node {

/// By option name, without the dashes. Equivalent spellings give equal values, and no value is a secret. Options that
/// the node's role does not use are left out.
std::map<std::string, std::string> shared_settings(const config& settings);

} // namespace sluice::node
