// A buyer's saved selection, without what has been booked since. Pure.
#pragma once

#include "domain/model/facts.hpp"

#include <string>

namespace sluice::selections {

/// Applies one of the buyer's feed records to their selection, which is JSON, or empty if they have none.
void follow_selection(std::string& selection, const domain::fact& f);

} // namespace sluice::selections
