// A run in a process of its own, so that an invariant that stops the process is a report like any other, and the
// shrinking of a failure.
#pragma once

#include "sim/simulation.hpp"

#include <functional>

namespace sluice::simulation {

/// Without a trace and without counts.
run_report run_apart(const run_options& options);

/// The smallest run found that still fails: shorter, with fewer clients, and without the faults it does not need.
/// `told` hears of every step forward.
run_options shrink(run_options failing, const std::function<void(const run_options&)>& told);

} // namespace sluice::simulation
