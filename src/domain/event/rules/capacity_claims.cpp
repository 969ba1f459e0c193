#include "domain/event/rules/capacity_claims.hpp"

#include <algorithm>
#include <utility>

namespace sluice::domain {

std::uint64_t capacity_claims::taken_in(log_index entry, const inventory& stock, block_number area) const {
  const auto* counts = stock.find(area);
  std::uint64_t reported = counts != nullptr ? counts->held + counts->confirmed : 0;
  auto claimed = entry == entry_ ? taken_.find(area) : taken_.end();
  return claimed != taken_.end() ? std::max(reported, claimed->second) : reported;
}

std::optional<refusal> capacity_claims::check(log_index entry, const inventory& stock, const hold_spec& wish,
                                              const std::vector<priced_part>& takes, override_set& needed) const {
  for (auto [index, more] : stock.layout().growth(takes, wish.reusable())) {
    const auto& shared = stock.layout().capacities()[index];
    std::uint64_t taken = more;
    for (auto area : shared.areas)
      taken += taken_in(entry, stock, area);
    auto replaced = entry == entry_ ? replaced_.find(shared.id) : replaced_.end();
    if (taken <= shared.places + (replaced != replaced_.end() ? replaced->second : 0))
      continue;
    needed.capacity = true;
    auto wanted = std::ranges::find_first_of(takes, shared.areas, {}, &priced_part::block);
    if (!wish.terms.allowed.capacity)
      return refusal{errc::seat_not_available,
                     "too few of the " + std::to_string(shared.places) + " places of " + shared.name + " are left",
                     {},
                     broken_rule{rule_kind::group, shared.id, shared.name, shared.places, item_ref{wanted->block}}};
  }
  return std::nullopt;
}

void capacity_claims::add(log_index entry, const placed_event& placed, const inventory& stock, const hold_spec& wish,
                          const std::vector<priced_part>& takes, const std::vector<wanted_part>& asked) {
  if (std::exchange(entry_, entry) != entry) {
    taken_.clear();
    replaced_.clear();
  }
  const auto& layout = stock.layout();
  if (wish.purpose == hold_purpose::exchange) {
    for (const auto& part : wish.gives) // they stay counted when their area reports them returned
      if (!layout.capacities_of(part.block).empty())
        taken_[part.block] = taken_in(entry, stock, part.block);
    for (const auto& part : asked)
      for (auto index : layout.capacities_of(part.block))
        replaced_[layout.capacities()[index].id] += part.quantity;
    for (auto [index, more] : layout.growth(takes, wish.reusable()))
      replaced_[layout.capacities()[index].id] -= more;
  }
  for (const auto& part : asked) {
    if (layout.capacities_of(part.block).empty())
      continue;
    auto before = taken_in(entry, stock, part.block);
    auto most = std::max<std::uint64_t>(before, placed.blocks[part.block.value - 1].capacity); // the area refuses more
    bool may_exceed = wish.terms.allowed.capacity || !replaced_.empty(); // `before` may then have replaced places
    taken_[part.block] = may_exceed ? before + part.quantity : std::min(before + part.quantity, most);
  }
}

} // namespace sluice::domain
