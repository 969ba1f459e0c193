// What an exchange may do, and how it changes the stock.
#pragma once

#include "domain/model/exchange/exchange_messages.hpp"
#include "domain/model/publications.hpp"
#include "domain/model/replies.hpp"

#include <optional>
#include <vector>

namespace sluice::domain {

/// Refuses the exchange of booked items for dearer ones, and a buyer's exchange or rebooking for less after `cancel_deadline`.
std::optional<refusal> why_not_at_price(const hold_spec& wish, const std::vector<priced_part>& taken,
                                        const extra_areas& extras, const std::optional<wall_time>& cancel_deadline,
                                        wall_time now);

/// Refuses a buyer's cancellation, whole or in part. `deadline` is empty if buyers can never cancel.
std::optional<refusal> why_too_late(const std::optional<wall_time>& deadline, wall_time now);

std::vector<priced_part> joined(const std::vector<priced_part>& a, const std::vector<priced_part>& b);

struct block_change {
  block_number block;
  bool area = false;
  part_stock before = {};
  part_stock after = {};
};

/// The blocks in which a hold has other seats or another number of places afterwards, ascending.
std::vector<block_change> block_changes(const std::vector<priced_part>& before, const std::vector<priced_part>& after);

/// The areas that the definition marks as cancelled, ascending.
std::vector<block_number> cancelled_areas(const placed_event& placed);

/// Why `next` needs force: it would sell an area that is cancelled `before`. Empty: it would not.
std::string reopened_area(const event_definition& before, const event_definition& next);

/// Null: the definition has no such area.
const placed_block* area_named(const placed_event& placed, std::string_view id);

} // namespace sluice::domain
