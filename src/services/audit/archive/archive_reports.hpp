// The leader's part of a report on sales, refunds or attendees.
#pragma once

#include "platform/rpc/sale_request.hpp"
#include "services/audit/archive/archive.hpp"

namespace sluice::audit {

/// One page, as `reports::encode_page` writes it. Blocks.
result<std::string> report_page(const archive& all, const domain::placed_event& event, const rpc::sale_request& asked,
                                const bookings::event_filter& needs_payments = {}, bool is_test = false);

/// What cancelling the event would refund now. Blocks.
std::int64_t cancellation_refund(const archive& all);

/// One line for each user who has booked or is offered one of the asked areas: the ids of all their areas, with blanks between them. Blocks.
std::string timetables(const archive& all, const domain::placed_event& event, const rpc::sale_request& asked);

} // namespace sluice::audit
