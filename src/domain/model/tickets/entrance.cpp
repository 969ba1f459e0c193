#include "domain/model/tickets/entrance.hpp"

#include "domain/model/definition/lookups.hpp"
#include "domain/model/placed_lookups.hpp"

#include <algorithm>

namespace sluice::domain {

std::optional<refusal> why_wrong_entrance(const placed_event& event, block_number block, std::string_view redeemed) {
  const auto* area = area_at(event, block);
  const auto* extra = area != nullptr ? extra_group_of(event.definition, *area) : nullptr;
  if (extra == nullptr ? redeemed.empty() : std::ranges::count(area->groups, redeemed) > 0)
    return std::nullopt;
  if (extra == nullptr)
    return refusal{errc::wrong_entrance, "the ticket is an admission, and no extra; scan it without `redeem`", {}};
  return refusal{errc::wrong_entrance,
                 "the ticket is an extra, and admits nobody; redeem it with `redeem: " + extra->id + "`",
                 {},
                 broken_rule{rule_kind::group, extra->id, extra->name, std::nullopt, item_ref{block}}};
}

} // namespace sluice::domain
