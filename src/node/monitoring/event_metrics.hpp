// The metrics of one event's queue, stock and payments.
#pragma once

#include "base/core/metrics.hpp"
#include "platform/views/read_models.hpp"

namespace sluice::node {

/// Writes nothing for an event that is not loaded, or that the scrape's filter leaves out.
void write_event_metrics(metrics::scrape& out, const views::event_view& event, bool is_test_cluster);

} // namespace sluice::node
