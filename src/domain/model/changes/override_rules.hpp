// The event's checks that an override can set aside, and what it then does instead.
#pragma once

#include "domain/model/changes/overrides.hpp"
#include "domain/model/replies.hpp"

#include <optional>
#include <vector>

namespace sluice::domain {

struct placed_event;

/// Refuses seats that are not on sale, unless they are only kept off sale and that is allowed. The definition must have them.
std::optional<refusal> why_not_on_sale(const placed_event& placed, const std::vector<priced_part>& parts,
                                       const override_set& allowed, override_set& needed);

/// The parts without seats that are kept off sale, which neither the seat finder nor a waiting list counts.
std::vector<priced_part> without_off_sale(const placed_event& placed, std::vector<priced_part> parts);

/// Whether the overrides can give more places of this area than are available.
bool may_exceed_available(const placed_event& placed, block_number area, const override_set& allowed);

/// Lowers the prices in proportion, so that they add up to `total`. Later refunds then return what was paid.
std::vector<line_item> discounted_to(std::int64_t total, const std::vector<line_item>& items);

} // namespace sluice::domain
