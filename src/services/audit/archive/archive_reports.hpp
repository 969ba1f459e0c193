// The leader's part of a report on sales, refunds or attendees.
#pragma once

#include "services/audit/archive/archive.hpp"
#include "platform/rpc/sale_request.hpp"

namespace sluice::node {

/// One page, as `reports::encode_page` writes it. Blocks.
result<std::string> report_page(const archive& all, const domain::placed_event& event, const http::sale_request& asked);

} // namespace sluice::node
