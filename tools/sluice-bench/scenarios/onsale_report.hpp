// Reports what the client processes of `onsale` have recorded.
#pragma once

#include "sluice-bench/results/report.hpp"
#include "sluice-bench/scenarios/onsale_ledger.hpp"

namespace sluice::bench::onsale {

/// Call it after the client processes have ended. An error among their incidents fails the run.
void report_crowd(report& out, const ledger& book, bool has_cdn);

} // namespace sluice::bench::onsale
