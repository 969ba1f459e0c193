// The checks of event files that have to ask other partitions: a live cluster's requirements, and the consequences for people.
#pragma once

#include "api/http/admin/event_consequences.hpp"

namespace sluice::http::routes {

/// Adds their `live_faults` and `consequences`, and calls `then`. A live cluster answers with the faults instead, if there are any.
void review_files(bridge& b, const call_ptr& c, const declared_events& files, const std::function<void()>& then);

} // namespace sluice::http::routes
