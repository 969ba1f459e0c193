// Asks an event's leader who is concerned by an event file.
#pragma once

#include "api/http/admin/event_declaration.hpp"

#include <functional>
#include <memory>
#include <vector>

namespace sluice::http::routes {

using declared_events = std::vector<std::shared_ptr<declared_event>>;

/// Completes and orders the consequences of prepared files, then calls `then`. Where the leader does not answer, they name places instead of people.
void add_consequences(bridge& b, const call_ptr& c, declared_events files, std::function<void()> then);

} // namespace sluice::http::routes
