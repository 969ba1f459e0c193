// Asks a system of the organiser's whether it is well: a shop behind the line, say, that has to keep up with those let in.
#pragma once

#include "base/core/text/web_address.hpp"

#include <chrono>

namespace sluice::net {

/// Whether a GET is answered with 2xx within `patience`. Blocks for no longer.
bool is_well(const web_address& address, std::chrono::milliseconds patience);

} // namespace sluice::net
