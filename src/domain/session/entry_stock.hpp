// Tells the event what a user holds and has bought with each queue entry, which counts for that entry's client.
#pragma once

#include "domain/model/queue/client_messages.hpp"

#include <cstdint>
#include <vector>

namespace sluice::domain {

struct buyer_view;
struct session_context;

/// Empty below `clients_level`.
std::vector<entry_stock> stock_by_entry(const buyer_view& buyer, std::uint32_t level);

void report_entry_stock(const session_context& ctx, const std::vector<entry_stock>& before,
                        const std::vector<entry_stock>& after);

} // namespace sluice::domain
