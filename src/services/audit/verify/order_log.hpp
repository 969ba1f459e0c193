// The facts of a line for people outside: who a ticket belongs to is left out.
#pragma once

#include "platform/auth/order_proof.hpp"
#include "platform/indexing/event_feed.hpp"

#include <string>

namespace sluice::audit {

/// Facts after log index `after`, one JSON a line. The last line is {"next": …}, to go on from, while there are more.
std::string order_log_page(const indexing::event_feed& feed, const std::string& event, auth::order_secrets& secrets,
                           log_index after, bool is_compact = false);

} // namespace sluice::audit
