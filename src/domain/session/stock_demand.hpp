// Admission by stock: the event reserves stock for each visitor who has none yet, and the session tells it who has.
#pragma once

namespace sluice::domain {

class active_visit;
class purchase_limit;
struct buyer_view;
struct session_context;

/// Tells the event how many people of the visit are served, if it wants to know and the number has changed.
void report_demand(const session_context& ctx, const buyer_view& buyer, const purchase_limit& limit,
                   active_visit& current);

} // namespace sluice::domain
