// Replays buyers' feed records into what they have now. Pure.
#pragma once

#include "platform/rpc/buyers.hpp"
#include "platform/rpc/buyers_calls.hpp"

#include <string>
#include <vector>

namespace sluice::support {

/// A booking that was restored and then assigned has its earlier records under another user. Returns those users.
std::vector<std::string> former_owners_in(const std::vector<rpc::buyer_record>& records);

/// The records may be in any order, and of several partitions. Users who have nothing are left out.
std::vector<domain::buyer_holdings> holdings_from(std::vector<rpc::buyer_record> records);

} // namespace sluice::support
