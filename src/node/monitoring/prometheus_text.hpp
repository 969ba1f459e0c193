// The body of GET /metrics.
#pragma once

#include "base/core/metrics.hpp"

#include <string>

namespace sluice::node {

/// The samples in Prometheus' text format, grouped by name.
std::string prometheus_text(const metrics::scrape& scrape);

} // namespace sluice::node
