// Disputes in logs from below `unassigned_level`. This behaviour is frozen.
#pragma once

#include "domain/session/reservation_handle.hpp"

namespace sluice::domain {

void update_dispute_below_level_8(reservation_handle r, const payment_report& report);

} // namespace sluice::domain
