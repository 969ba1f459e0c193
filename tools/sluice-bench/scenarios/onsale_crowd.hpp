// The people of one client process. Each makes the requests of the buyer pages (src/api/web/buyer), with their timeouts and
// backoff (src/api/web/connection).
#pragma once

#include "sluice-bench/scenarios/onsale_ledger.hpp"
#include "sluice-bench/scenarios/onsale_plan.hpp"

namespace sluice::bench::onsale {

/// Plays every person whose number modulo the number of clients is `client`, until the run is over.
void run_crowd(const crowd_plan& plan, const ledger& book, std::size_t client);

} // namespace sluice::bench::onsale
