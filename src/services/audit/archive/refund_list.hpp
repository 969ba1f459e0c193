// An event's refunds, and the money that it owes, from its archive.
#pragma once

#include "base/core/result.hpp"
#include "platform/rpc/sale_request.hpp"
#include "platform/views/read_models.hpp"
#include "services/audit/archive/archive.hpp"

namespace sluice::audit {

/// JSON: the refunds in the state that is asked for, oldest reservation first. A page ends between two reservations, so it
/// can have a few more refunds than `count`. Blocks.
result<std::string> list_refunds(const archive& all, const views::plan_view& plan, const rpc::sale_request& asked);

} // namespace sluice::audit
