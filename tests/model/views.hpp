// Compares everything that Sluice shows with the model.
#pragma once

#include "model/sale.hpp"

namespace sluice::model {

/// Holds, bookings and the provider's money. Cheap enough for every step.
void check_holds_and_bookings(sale& s);

/// My bookings, searches, tickets, reports, receipts, the ledger, notices and `verify`.
void check_views(sale& s);

} // namespace sluice::model
