// Answers about a sale's past, for which no actor is asked. They block, and throw as `event_feed::each` does.
#pragma once

#include "base/core/result.hpp"
#include "platform/rpc/sale_request.hpp"
#include "platform/views/read_models.hpp"
#include "services/audit/archive/archive.hpp"
#include "services/audit/archive/history_watch.hpp"

namespace sluice::audit {

/// JSON: the reservations that match, oldest first; or their refunds, see `list_refunds`.
result<std::string> search_reservations(const archive& all, const views::plan_view& plan,
                                        const rpc::sale_request& asked);

/// JSON: line and stock as they were at a moment, and the seats of one block or what one user had. Reads the event's feed
/// up to there.
result<std::string> replay_sale(const indexing::event_feed& feed, history_watch& history, const views::plan_view& plan,
                                const rpc::sale_request& asked);

} // namespace sluice::audit
