// What staff see of an event's clients, and how they remove one.
#pragma once

#include "domain/event/queue/event_queue.hpp"

namespace sluice::domain {

/// Reads every entry whose client is known.
clients_reply describe_clients(const event_queue& queue, const ask_clients& q, const stock_counts& stock);

void remove_entries(event_context& ctx, const remove_client& c, event_queue& queue, event_waitlists& waitlists);

} // namespace sluice::domain
