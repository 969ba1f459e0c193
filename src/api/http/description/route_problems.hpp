// The problems that a route can answer with because of its row in the route table.
#pragma once

#include "api/http/route.hpp"
#include "base/core/errc.hpp"

#include <vector>

namespace sluice::http {

/// May name a code twice.
std::vector<errc> problems_of(const route& r);

} // namespace sluice::http
