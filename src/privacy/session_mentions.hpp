// Finds a user's sessions without the feed. A refused box office booking leaves a session, and no feed record.
#pragma once

#include "storage/log_store.hpp"

#include <set>
#include <string>

namespace sluice::privacy {

/// Those of `events` in which the user may have a session: the checkpoint has one, or a command in the log after it went to
/// one. The log is read to its end, which is `applied` or later.
std::set<event_number> find_sessions(storage::log_store& store, partition_id partition, log_index checkpoint,
                                     log_index applied, const std::set<event_number>& events, const std::string& user);

} // namespace sluice::privacy
