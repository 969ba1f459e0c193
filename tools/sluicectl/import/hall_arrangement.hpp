// Gives the seats of a list positions, so that its map and its best seats are those of a plausible hall.
#pragma once

#include "sluicectl/import/seating.hpp"

namespace sluice::ctl {

/// Zones whose names differ only by a side or a block's letter stand side by side, and the others behind each other, in the
/// order of the file. More than a theatre has stand in arcs around the stage. Does nothing if any seat has a position.
/// True: it has arranged them.
bool arrange_hall(seating& seats);

} // namespace sluice::ctl
