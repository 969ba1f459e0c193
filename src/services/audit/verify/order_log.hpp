// The facts of a line for people outside: who a ticket belongs to is left out.
#pragma once

#include "platform/auth/order_proof.hpp"
#include "platform/indexing/event_feed.hpp"

#include <string>

namespace sluice::audit {

/// Facts after log index `after`, one JSON a line. The last line is {"next": …}, to go on from, while there are more.
result<std::string> order_log_page(const indexing::event_feed& feed, const std::string& event,
                                   const auth::key_ring& keys, log_index after, bool is_compact);

} // namespace sluice::audit
