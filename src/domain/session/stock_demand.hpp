// Admission by stock: the event reserves stock for each visitor who has none yet, and the session tells it who has.
// From feature level 8, that lasts as long as a hold would, so that a visitor who has gone does not stop the queue.
#pragma once

namespace sluice::domain {

class active_visit;
class purchase_limit;
struct buyer_view;
struct refusal;
struct session_context;

/// Whether a hold was refused for lack of stock. A seat that somebody else got first does not count.
bool is_sold_out(const refusal& refused);

/// Tells the event how many people of the visit are served, if it wants to know and the number has changed.
void report_demand(const session_context& ctx, const buyer_view& buyer, const purchase_limit& limit,
                   active_visit& current);

} // namespace sluice::domain
