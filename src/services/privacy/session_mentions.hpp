// Finds a user without the feed. A refused request leaves no feed record, but can leave a session or a command in a history.
#pragma once

#include "base/storage/log_store.hpp"
#include "base/storage/shelf.hpp"

#include <set>
#include <string>

namespace sluice::privacy {

/// Those of `events` in which the user may have a session: the checkpoint has one, or a command in the log after it went to
/// one. The log is read to its end, which is `applied` or later.
std::set<event_number> find_sessions(storage::log_store& store, partition_id partition, log_index checkpoint,
                                     log_index applied, const std::set<event_number>& events, const std::string& user);

/// Whether the event's history has a session of the user, or a command with this user id. The same text in another role, such as an
/// address, does not count.
bool history_names(const storage::shelf& shelf, event_number event, const std::string& user);

} // namespace sluice::privacy
