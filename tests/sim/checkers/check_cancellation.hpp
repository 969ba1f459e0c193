// The work of cancelling an event or an area depends on its holds and bookings, not on its queue.
#pragma once

#include "sim/checkers/history.hpp"
#include "sim/scene.hpp"

#include "cluster/partition/types.hpp"

namespace sluice::simulation {

/// For every delivery to an entity: no cancellation wakes the session of somebody who never asked for stock. Only in runs that
/// begin at feature level 6.
void check_cancellation_work(scene& run, const history& asked, const partition::delivery& d);

} // namespace sluice::simulation
