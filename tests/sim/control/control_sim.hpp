// A seeded simulation of the control plane: placement, leadership and the guard of the payment provider. See README.md.
#pragma once

#include "sim/control/control_node.hpp"

#include <cstdint>
#include <string>

namespace sluice::control_sim {

/// Runs one seed. Returns the first violation, or nothing.
std::string run_seed(std::uint64_t seed, planted_bug bug = planted_bug::none);

} // namespace sluice::control_sim
