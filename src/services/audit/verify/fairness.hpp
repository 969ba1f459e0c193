// How fair a sale was: recounted from the facts alone.
#pragma once

#include "platform/indexing/event_feed.hpp"

#include <string>

namespace sluice::audit {

/// JSON: who was let in before somebody who came earlier and was there, how long people waited, who was skipped and why, and
/// who came more than once.
std::string fairness_of(const indexing::event_feed& feed, const std::string& event);

} // namespace sluice::audit
