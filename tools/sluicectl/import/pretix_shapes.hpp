// Reads what a pretix plan draws besides seats, which it calls areas.
#pragma once

#include "base/json/document.hpp"
#include "domain/model/definition/plan_shape.hpp"

#include <optional>

namespace sluice::ctl::pretix {

/// Empty if the area shows nothing, or has no usable position.
std::optional<domain::plan_shape> read_shape(const json::document& area, const json::document& zone);

} // namespace sluice::ctl::pretix
