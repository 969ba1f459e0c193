// What a receipt says that comes from the event's definition. The event keeps earlier values, so that a receipt never changes.
#pragma once

#include "domain/model/publications.hpp"

#include <map>
#include <string>

namespace sluice::domain {

/// The keys are in checkpoints; `texts_of` in the source file lists them.
using receipt_texts = std::map<std::string, std::string, std::less<>>;

receipt_texts receipt_texts_at(const placed_event& placed, wall_time at);

/// Adds to `next.past_texts` what it changes. Beyond their limit, old logos are dropped first, and then the oldest texts.
void keep_receipt_texts(const placed_event& before, placed_event& next, wall_time now);

} // namespace sluice::domain
